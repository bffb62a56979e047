// Sends the queued mails. Rendering one blocks the event loop, as a template engine would.
const { Worker } = require('bullmq');

const handle = async ({ data }) => {
  const end = Date.now() + 1_500;
  while (Date.now() < end);
  await fetch('http://post/mails', { method: 'POST', body: data.to });
};

new Worker('mails', handle, {
  connection: { host: 'redis', maxRetriesPerRequest: null },
  lockDuration: Number(process.env.LOCK_MS),
  stalledInterval: 500,
}).on('error', ({ message }) => {
  console.log(message);
});
