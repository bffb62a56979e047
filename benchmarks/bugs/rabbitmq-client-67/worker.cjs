const { Connection } = require('rabbitmq-client');
const logError = require('../../common/log-error.cjs');
const sendMail = require('../../common/send-mail.cjs');

const rabbit = new Connection({ url: 'amqp://guest:guest@broker', heartbeat: 5, retryHigh: 5000 });
rabbit.on('error', logError);
const consumer = rabbit.createConsumer(
  { queue: 'jobs', queueOptions: { durable: true } },
  ({ body }) => sendMail(body),
);
consumer.on('error', logError);

require('../../common/shutdown.cjs')(() => consumer.close());
