// Sends 60 orders with an idempotent producer and consumes them, with the library in the argument.
const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const brokers = ['broker1:9092', 'broker2:9092', 'broker3:9092'];
const topic = 'orders';

const libraries = {
  async kafkajs(onOrder) {
    const { Kafka, logLevel } = require('kafkajs');
    const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });
    const producer = kafka.producer({ idempotent: true });
    const consumer = kafka.consumer({ groupId: 'shop', maxWaitTimeInMs: 500 });
    await producer.connect();
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ eachMessage: ({ message }) => onOrder(message.value) });
    return (value) => producer.send({ topic, messages: [{ value }] });
  },
  async platformatic(onOrder) {
    const { Consumer, Producer } = await import('@platformatic/kafka');
    const options = { clientId: 'shop', bootstrapBrokers: brokers, autocreateTopics: true };
    const producer = new Producer({ ...options, idempotent: true, retries: 20 });
    await producer.metadata({ topics: [topic] });
    const consume = async () => {
      const consumer = new Consumer({ ...options, groupId: 'shop', sessionTimeout: 6_000 });
      consumer.on('error', () => {});
      try {
        const from = { mode: 'committed', fallbackMode: 'earliest', maxWaitTime: 500 };
        for await (const { value } of await consumer.consume({ topics: [topic], ...from }))
          onOrder(value);
      } catch {
        await consumer.close(true).catch(() => {});
        setTimeout(consume, 500);
      }
    };
    consume();
    return (value) =>
      producer.send({ messages: [{ topic, value: Buffer.from(value) }] }).catch((error) => {
        producer.clearMetadata();
        throw error;
      });
  },
};

async function main() {
  const read = new Set();
  const send = await libraries[process.argv[2]]((order) => read.add(String(order)));
  for (let order = 0; order < 60;) {
    await send(String(order)).then(
      () => (order += 1),
      () => {},
    );
    await wait(150);
  }
  while (read.size < 60) await wait(100);
  console.log('read all orders');
  process.exit(0);
}
main();
