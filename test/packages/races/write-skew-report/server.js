import express from 'express';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: 'postgres://db/app' }).on('error', () => {});
const app = express().use(express.json());
app.post('/demotions', async (req, res) => {
  // Bug: two owners can both see that the other remains.
  if (
    (await pool.query(`select from members where role = 'owner' and id <> $1`, [req.body.id]))
      .rowCount === 0
  )
    return res.sendStatus(403);
  await pool.query(`update members set role = 'member' where id = $1`, [req.body.id]);
  res.sendStatus(200);
});
app.get('/members', async (req, res) =>
  res.json({ result: { data: (await pool.query('select * from members')).rows } }),
);
app.listen(3000);
