// Consumes orders as a member of a consumer group.
const { Kafka, logLevel } = require('./quiet-kafkajs.cjs');

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

async function main() {
  await wait(1_000);
  const kafka = new Kafka({ brokers: ['kafka:9092'], logLevel: logLevel.NOTHING });
  const consumer = kafka.consumer({
    groupId: 'shop',
    sessionTimeout: 6_000,
    heartbeatInterval: 500,
  });
  // KafkaJS gives up if a connection is reset while it looks for the coordinator.
  consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || main());
  await consumer.connect();
  await consumer.subscribe({ topics: ['orders'], fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message }) => console.log(`read ${message.value}`),
  });
}
main();
