const assert = require('node:assert');
const { Cron } = require('croner');
const sendMail = require('../../common/send-mail.cjs');

let recentRuns = [];

const job = new Cron('*/10 * * * * *', { timezone: 'America/Los_Angeles' }, () => {
  const nowMs = performance.now();
  recentRuns = [...recentRuns.filter((timeMs) => nowMs - timeMs < 1000), nowMs];
  // An invariant would be too late: the job would send a thousand mails a second until then.
  assert.ok(recentRuns.length < 5, 'the job ran five times in one second');
  sendMail(new Date().toISOString());
});

require('../../common/shutdown.cjs')(() => job.stop());
