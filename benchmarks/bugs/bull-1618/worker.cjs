const assert = require('node:assert');
const { setTimeout: sleep } = require('node:timers/promises');
const sendMail = require('../../common/send-mail.cjs');
const queue = require('./queue.cjs');

let running = 0;

async function handle({ data }) {
  running += 1;
  await sendMail(data);
  await sleep(500); // The rest of the job.
  running -= 1;
}

queue.process('welcome', handle);
queue.process('receipt', handle);

process.once('SIGTERM', async () => {
  await queue.close();
  assert.ok(running === 0, 'a job is still running after close()');
  process.exit(0);
});
