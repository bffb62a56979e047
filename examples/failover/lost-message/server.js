import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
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

createServer(async (request, response) => {
  response.setHeader('content-type', 'application/json');
  try {
    const isOrder = request.method === 'POST';
    response.end(JSON.stringify(await (isOrder ? placeOrder(await json(request)) : listOrders())));
  } catch (error) {
    response.writeHead(503).end(JSON.stringify({ error: error.message }));
  }
}).listen(3000);
