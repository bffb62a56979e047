const { Connection } = require('rabbitmq-client');

const rabbit = new Connection({
  url: 'amqp://guest:guest@broker',
  heartbeat: 5,
  acquireTimeout: 3000,
  retryHigh: 5000,
});
rabbit.on('error', require('../../common/log-error.cjs'));
const publisher = rabbit.createPublisher({ confirm: true });

require('../../common/serve.cjs')({
  async 'POST /jobs'(job) {
    const { messageCount } = await rabbit.queueDeclare({ queue: 'jobs', durable: true });
    if (messageCount > 1000) throw new Error('The queue is full.');
    await publisher.send({ routingKey: 'jobs', durable: true }, job);
  },
});
