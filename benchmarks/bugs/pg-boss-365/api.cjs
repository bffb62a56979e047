const PgBoss = require('pg-boss');
const logError = require('../../common/log-error.cjs');
const sendMail = require('../../common/send-mail.cjs');
const serve = require('../../common/serve.cjs');

const boss = new PgBoss({
  connectionString: 'postgres://app@db/postgres',
  query_timeout: 5000,
  connectionTimeoutMillis: 5000,
});
boss.on('error', logError);

async function start() {
  await boss.start();
  await boss.work('mail', ({ data }) => sendMail(data.job));
  const routes = { 'POST /jobs': (job) => boss.send('mail', { job }) };
  serve(routes, () => boss.stop());
}

start().catch((error) => {
  logError(error);
  process.exit(1);
});
