const { setTimeout: sleep } = require('node:timers/promises');
const { run } = require('graphile-worker');
const { Pool } = require('pg');
const logError = require('../../common/log-error.cjs');
const sendMail = require('../../common/send-mail.cjs');

async function mail({ job }, helpers) {
  await sendMail(`${job}, attempt ${helpers.job.attempts}`);
  await sleep(500); // The rest of the job.
}

const pgPool = new Pool({
  connectionString: 'postgres://app@db/postgres',
  query_timeout: 5000,
  connectionTimeoutMillis: 5000,
});
pgPool.on('error', logError).on('connect', (client) => client.on('error', logError));

// The library handles SIGTERM itself.
run({ pgPool, concurrency: 2, pollInterval: 10_000, taskList: { mail } });
