const { Worker } = require('bullmq');
const sendMail = require('./send-mail.cjs');

const worker = new Worker('mails', (job) => sendMail(job.data), {
  connection: { host: 'redis', keepAlive: 5000 },
  maxStalledCount: 10,
});
worker.on('error', require('./log-error.cjs'));

require('./shutdown.cjs')(() => worker.close());
