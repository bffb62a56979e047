import express from 'express';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: 'postgres://db/app' }).on('error', () => {});
const app = express().use(express.json());
// Correct: the transaction is serializable, and is retried after a conflict.
app.post('/withdrawals', async (req, res) => {
  for (;;) {
    const client = await pool.connect();
    try {
      await client.query('begin isolation level serializable');
      const [{ balance }] = (await client.query('select balance from wallet')).rows;
      await client.query('insert into withdrawals (amount) values ($1)', [req.body.amount]);
      await client.query('update wallet set balance = $1', [balance - req.body.amount]);
      await client.query('commit');
      return res.sendStatus(201);
    } catch (error) {
      if (error.code !== '40001') throw error;
    } finally {
      client.release(true);
    }
  }
});
app.get('/withdrawals', async (req, res) =>
  res.json((await pool.query('select * from withdrawals')).rows),
);
app.listen(3000);
