// Sends itself a message on POST, and responds to GET with the number that it has consumed.
import { createServer } from 'node:http';
import kafkajs from 'kafkajs';

const TOPIC = 'jobs';
const kafka = new kafkajs.Kafka({ brokers: ['kafka:9092'], logLevel: kafkajs.logLevel.NOTHING });
const producer = kafka.producer();
const consumer = kafka.consumer({ groupId: TOPIC });
let consumed = 0;

consumer.on(consumer.events.CRASH, ({ payload: { error, restart } }) => {
  console.error(`consumer crashed (restart: ${restart}): ${error.name}`);
});
await producer.connect();
await consumer.connect();
await consumer.subscribe({ topic: TOPIC, fromBeginning: true });
await consumer.run({ eachMessage: async () => void (consumed += 1) });

createServer(async ({ method }, response) => {
  if (method === 'POST') await producer.send({ topic: TOPIC, messages: [{ value: 'job' }] });
  response.end(String(consumed));
}).listen(3000);
