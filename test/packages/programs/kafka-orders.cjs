// Accepts orders with acks=all and lists them, on @platformatic/kafka.
const { createServer } = require('node:http');
const { text } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');
const { Consumer, Producer } = require('@platformatic/kafka');

const topic = 'orders';
const options = {
  clientId: 'api',
  bootstrapBrokers: ['broker1:9092', 'broker2:9092', 'broker3:9092'],
  autocreateTopics: true,
  connectTimeout: 1_000,
  timeout: 3_000,
};
const producer = new Producer(options);

async function placeOrder(id) {
  // The library ignores `acks` in the constructor, and would use acks=1.
  await producer.send({ acks: -1, messages: [{ topic, value: Buffer.from(id) }] });
  return id;
}

async function listOrders(deadline) {
  const consumer = new Consumer({ ...options, groupId: crypto.randomUUID(), maxWaitTime: 100 });
  consumer.on('error', () => {});
  deadline.catch(() => consumer.close(true)).catch(() => {});
  const [end] = (await consumer.listOffsets({ topics: [topic] })).get(topic);
  const orders = [];
  if (end === 0n) return orders;
  const messages = await consumer.consume({ topics: [topic], mode: 'earliest', autocommit: false });
  for await (const { value, offset } of messages) {
    orders.push(String(value));
    if (offset + 1n >= end) return orders;
  }
  throw new Error('the consumer was closed');
}

const server = createServer(async (request, response) => {
  const deadline = sleep(8_000).then(() => Promise.reject(new Error('Kafka did not respond')));
  deadline.catch(() => {});
  response.setHeader('content-type', 'application/json');
  try {
    const isOrder = request.method === 'POST';
    const work = isOrder ? placeOrder(JSON.parse(await text(request))) : listOrders(deadline);
    response.end(JSON.stringify(await Promise.race([work, deadline])));
  } catch (error) {
    response.writeHead(503).end(JSON.stringify({ error: error.message }));
  }
}).listen(3000);

process.once('SIGTERM', () => server.close(() => process.exit(0)));
