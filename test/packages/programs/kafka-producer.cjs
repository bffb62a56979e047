// Sends 100 orders, retrying each until it is acknowledged.
const { Kafka, logLevel } = require('./quiet-kafkajs.cjs');

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

async function main() {
  const kafka = new Kafka({ brokers: ['kafka:9092'], logLevel: logLevel.NOTHING });
  const admin = kafka.admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic: 'orders', numPartitions: 2 }] });
  const producer = kafka.producer({ idempotent: true });
  await producer.connect();
  for (let order = 0; order < 100; order += 1) {
    for (let isSent = false; !isSent;) {
      try {
        const messages = [{ key: String(order), value: String(order) }];
        await producer.send({ topic: 'orders', messages });
        isSent = true;
      } catch {
        await wait(200);
      }
    }
    console.log(`sent ${order}`);
    await wait(100);
  }
}
main();
