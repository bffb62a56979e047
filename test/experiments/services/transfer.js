// Transfers between accounts. The bug: without a transaction, a fault after the debit loses money.
import { connectPostgres, runTransaction } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const pool = connectPostgres();

async function transfer(db, { from, to, amount }) {
  const debit = await db.query(
    'update accounts set balance = balance - $2 where id = $1 and balance >= $2',
    [from, amount],
  );
  if (debit.rowCount === 0) return [422, { error: 'insufficient funds' }];
  await db.query('update accounts set balance = balance + $2 where id = $1', [to, amount]);
  const { rows } = await db.query(
    'insert into transfers (source, target, amount) values ($1, $2, $3) returning *',
    [from, to, amount],
  );
  return [201, rows[0]];
}

serve({
  'POST /transfers'({ body }) {
    if (IS_BUGGY) return transfer(pool, body);
    return runTransaction(pool, async (client) => {
      // Locking in a fixed order prevents deadlocks between opposite transfers.
      const lock = 'select id from accounts where id in ($1, $2) order by id for update';
      await client.query(lock, [body.from, body.to]);
      return transfer(client, body);
    });
  },
  async 'GET /accounts'() {
    return [200, (await pool.query('select * from accounts order by id')).rows];
  },
});
