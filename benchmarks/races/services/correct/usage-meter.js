// Metered usage. Requests append events, and every replica folds them into totals. A read adds both
// in one statement, so it does not depend on when that happens.
import cron from 'node-cron';

import { createApp, listen } from '../lib/fastify.js';
import { createPool } from '../lib/postgres.js';
import { logError } from '../lib/process.js';

const ROLL_UP = `
  with moved as (
    delete from events where id in (select id from events for update skip locked)
    returning account, units
  )
  insert into totals select account, sum(units) from moved group by account order by account
  on conflict (account) do update set units = totals.units + excluded.units`;

const READ_USAGE = `
  select coalesce(sum(units), 0)::int as units from (
    select units from totals where account = $1 union all select units from events where account = $1
  ) as parts`;

const pool = createPool();
cron.schedule('* * * * * *', () => pool.query(ROLL_UP).catch(logError), { noOverlap: true });

const app = createApp();
app.post('/accounts/:account/usage', async ({ params, body }, reply) => {
  const values = [params.account, body.units];
  await pool.query('insert into events (account, units) values ($1, $2)', values);
  return reply.code(204).send();
});
app.get('/accounts/:account/usage', async ({ params }) => {
  return (await pool.query(READ_USAGE, [params.account])).rows[0];
});
await listen(app);
