const { QueueScheduler, Worker } = require('bullmq');
const logError = require('../../common/log-error.cjs');
const sendMail = require('../../common/send-mail.cjs');
const connection = require('./connection.cjs');

// In BullMQ 1, the scheduler retries the jobs of a worker that has died.
const scheduler = new QueueScheduler('mails', { connection, maxStalledCount: 10 });
const worker = new Worker('mails', (job) => sendMail(job.data), { connection });
scheduler.on('error', logError);
worker.on('error', logError);

require('../../common/shutdown.cjs')(() => Promise.all([worker.close(), scheduler.close()]));
