const { Kafka } = require('kafkajs');
const sendMail = require('../../common/send-mail.cjs');

const consumer = new Kafka({ brokers: ['kafka:9092'] }).consumer({ groupId: 'mailers' });

// The process runs out of work only if the library has not restarted a crashed consumer.
let lastError;
consumer.on(consumer.events.CRASH, ({ payload }) => (lastError = payload.error));
process.once('beforeExit', () => {
  throw new Error(`the consumer has stopped: ${lastError}`);
});

(async function start() {
  try {
    await consumer.connect();
    await consumer.subscribe({ topic: 'mails', fromBeginning: true });
    await consumer.run({ eachMessage: ({ message }) => sendMail(String(message.value)) });
  } catch (error) {
    console.error(error.message);
    setTimeout(start, 1000);
  }
})();

require('../../common/shutdown.cjs')(() => consumer.disconnect());
