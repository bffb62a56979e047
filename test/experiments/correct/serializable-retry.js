// Expenses within a budget. SERIALIZABLE protects the sum, and a conflict is retried.
import { setTimeout as sleep } from 'node:timers/promises';

import { connectPostgres, runTransaction } from '../services/lib/connections.js';
import { serve } from '../services/lib/serve.js';

const SERIALIZATION_FAILURE = '40001';
const MAX_ATTEMPTS = 5;
const REMAINING = `
  select (budget - (select coalesce(sum(amount), 0) from expenses where team_id = $1))::int as remaining
  from teams where id = $1`;
const pool = connectPostgres();

async function addExpense(client, teamId, amount) {
  const [{ remaining }] = (await client.query(REMAINING, [teamId])).rows;
  if (remaining < amount) return [422, { error: 'over budget', remaining }];
  const insert = 'insert into expenses (team_id, amount) values ($1, $2) returning *';
  const { rows } = await client.query(insert, [teamId, amount]);
  return [201, { ...rows[0], remaining: remaining - amount }];
}

serve({
  async 'POST /teams/:id/expenses'({ params, body }) {
    const work = (client) => addExpense(client, params.id, body.amount);
    for (let attempt = 1; ; attempt += 1)
      try {
        return await runTransaction(pool, work, 'serializable');
      } catch (error) {
        if (error.code !== SERIALIZATION_FAILURE || attempt === MAX_ATTEMPTS) throw error;
        await sleep(Math.random() * 20 * attempt);
      }
  },
  async 'GET /teams/:id'({ params }) {
    return [200, (await pool.query(REMAINING, [params.id])).rows[0]];
  },
});
