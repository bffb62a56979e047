const { Kafka, logLevel } = require('kafkajs');
const sendMail = require('../../common/send-mail.cjs');

const kafka = new Kafka({ brokers: ['kafka:9092'], logLevel: logLevel.ERROR });
let consumer;

/** Replaces the consumer after any crash, so that a missing job is the producer's doing. */
async function consume() {
  const current = kafka.consumer({
    groupId: 'mailers',
    retry: { restartOnFailure: async () => false },
  });
  consumer = current;
  const replace = () => {
    if (consumer !== current) return;
    consumer = null;
    current.disconnect().catch(() => {});
    setTimeout(consume, 1000);
  };
  current.on(current.events.CRASH, replace);
  try {
    await current.connect();
    await current.subscribe({ topic: 'mails', fromBeginning: true });
    await current.run({ eachMessage: ({ message }) => sendMail(String(message.value)) });
  } catch {
    replace();
  }
}
consume();

require('../../common/shutdown.cjs')(() => consumer?.disconnect());
