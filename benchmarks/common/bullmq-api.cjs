const { Queue } = require('bullmq');

const queue = new Queue('mails', { connection: { host: 'redis', keepAlive: 5000 } });
queue.on('error', require('./log-error.cjs'));

require('./serve.cjs')({ 'POST /jobs': async (job) => (await queue.add('mail', job)).id });
