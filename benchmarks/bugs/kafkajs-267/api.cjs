const { Kafka, logLevel } = require('kafkajs');

const producer = new Kafka({ brokers: ['kafka:9092'], logLevel: logLevel.ERROR }).producer();

require('../../common/serve.cjs')({
  async 'POST /jobs'(job) {
    await producer.connect();
    await producer.send({ topic: 'mails', messages: [{ key: job, value: job }] });
  },
});
