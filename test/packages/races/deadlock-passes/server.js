import express from 'express';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: 'postgres://db/app' }).on('error', () => {});
const app = express().use(express.json());
app.put('/order', async (req, res) => {
  const client = await pool.connect();
  try {
    await client.query('begin');
    // Bug: the rows are locked in the order of the request.
    for (const [position, id] of req.body.ids.entries())
      await client.query('update tasks set position = $2 where id = $1', [id, position]);
    await client.query('commit');
    res.sendStatus(200);
  } finally {
    client.release(true);
  }
});
app.get('/tasks', async (req, res) => res.json((await pool.query('select * from tasks')).rows));
app.listen(3000);
