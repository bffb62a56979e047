const { Connection } = require('rabbitmq-client');

const rabbit = new Connection({ url: 'amqp://guest:guest@broker', heartbeat: 5, retryHigh: 5000 });
rabbit.on('error', require('../../common/log-error.cjs'));
const publisher = rabbit.createPublisher({
  confirm: true,
  queues: [{ queue: 'jobs', durable: true }],
});

require('../../common/serve.cjs')({
  'POST /jobs': (job) => publisher.send({ routingKey: 'jobs', durable: true }, job),
});
