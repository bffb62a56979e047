// Sends one compressed batch.
const { CompressionTypes, Kafka, logLevel } = require('kafkajs');

const producer = new Kafka({ brokers: ['kafka:9092'], logLevel: logLevel.NOTHING }).producer();

setTimeout(async () => {
  await producer.connect();
  await producer.send({
    topic: 't',
    compression: CompressionTypes.GZIP,
    messages: [{ value: 'a' }],
  });
  console.log('sent');
  await producer.disconnect();
}, 100);
