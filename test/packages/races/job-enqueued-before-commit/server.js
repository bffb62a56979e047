import express from 'express';
import Redis from 'ioredis';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: 'postgres://db/app' }).on('error', () => {});
const [redis, consumer] = [new Redis('redis://cache'), new Redis('redis://cache')];
const app = express().use(express.json());
app.post('/documents', async (req, res) => {
  const client = await pool.connect();
  await client.query('begin');
  const { rows } = await client.query(
    `insert into documents (status) values ('processing') returning id`,
  );
  await redis.lpush('jobs', rows[0].id); // Bug: the consumer can run before the commit.
  await client.query('commit');
  client.release();
  res.status(202).json(rows[0]);
});
app.get('/documents', async (req, res) =>
  res.json((await pool.query('select * from documents')).rows),
);
app.listen(3000);

for (;;) {
  const [, id] = await consumer.brpop('jobs', 0);
  await pool.query(`update documents set status = 'ready' where id = $1`, [id]);
}
