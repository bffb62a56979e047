const { request } = require('node:http');
const { setTimeout: sleep } = require('node:timers/promises');

function trySend(job) {
  return new Promise((resolve) => {
    const headers = { 'content-type': 'application/json', 'idempotency-key': job };
    const options = { method: 'POST', headers, agent: false, timeout: 2000 };
    const outgoing = request('http://mail/mails', options, (response) =>
      resolve(response.resume().statusCode === 202),
    );
    outgoing.on('timeout', () => outgoing.destroy()).on('error', () => resolve(false));
    outgoing.end(JSON.stringify(job));
  });
}

/** The effect of a job: an idempotent request to the mail service, retried until it succeeds. */
module.exports = async function sendMail(job) {
  while (!(await trySend(job))) await sleep(1000);
};
