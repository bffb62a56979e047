import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';

const topic = 'orders';
const kafka = new Kafka({
  brokers: process.env.KAFKA_BROKERS.split(','),
  logLevel: logLevel.ERROR,
  requestTimeout: 5000,
});
const producer = kafka.producer();

// With ACKS=1 the leader responds before any follower has the order. That is the bug: a leader that
// is cut off keeps accepting orders, and discards them when it follows its successor.
const acks = Number(process.env.ACKS);

/** Returns the IDs of all orders in the topic. */
async function listOrders() {
  const admin = kafka.admin();
  const consumer = kafka.consumer({ groupId: `list-${crypto.randomUUID()}`, maxWaitTimeInMs: 100 });
  try {
    await admin.connect();
    const [{ high }] = await admin.fetchTopicOffsets(topic);
    await consumer.subscribe({ topic, fromBeginning: true });
    const orders = [];
    if (Number(high) === 0) return orders;
    return await new Promise((resolve, reject) => {
      consumer.on(consumer.events.CRASH, ({ payload }) => reject(payload.error));
      const eachMessage = ({ message }) => {
        orders.push(String(message.value));
        if (Number(message.offset) + 1 >= Number(high)) resolve(orders);
      };
      consumer.run({ eachMessage }).catch(reject);
    });
  } finally {
    await Promise.allSettled([admin.disconnect(), consumer.disconnect()]);
  }
}

async function placeOrder({ id }) {
  await producer.connect();
  await producer.send({ topic, acks, timeout: 3000, messages: [{ value: id }] });
  return { id };
}

const server = createServer(async (request, response) => {
  response.setHeader('content-type', 'application/json');
  try {
    const work = request.method === 'POST' ? placeOrder(await json(request)) : listOrders();
    // KafkaJS can retry for much longer than a user waits.
    const deadline = sleep(8000).then(() => Promise.reject(new Error('Kafka did not respond')));
    response.end(JSON.stringify(await Promise.race([work, deadline])));
  } catch (error) {
    response.writeHead(503).end(JSON.stringify({ error: error.message }));
  }
}).listen(3000);

process.once('SIGTERM', () => server.close(() => process.exit(0)));
