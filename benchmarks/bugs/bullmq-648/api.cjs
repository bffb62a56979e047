const { Queue } = require('bullmq');

const queue = new Queue('mails', { connection: require('./connection.cjs') });
queue.on('error', require('../../common/log-error.cjs'));

require('../../common/serve.cjs')({
  'POST /jobs': async (job) => (await queue.add('mail', job)).id,
});
