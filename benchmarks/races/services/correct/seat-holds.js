// Theatre seats. A hold expires unless its owner confirms it, and every replica sweeps old holds.
import { createApp, listen } from '../lib/fastify.js';
import { createPool } from '../lib/postgres.js';
import { repeat } from '../lib/process.js';

const pool = createPool();

repeat(1000, () => pool.query('delete from holds where not is_confirmed and expires_at < now()'));

const app = createApp();
app.put('/seats/:seat/hold', async ({ params, body }, reply) => {
  const { rows } = await pool.query(
    `insert into holds values ($1, $2, now() + interval '2 seconds', false)
     on conflict (seat) do update set owner = excluded.owner, expires_at = excluded.expires_at
       where not holds.is_confirmed and (holds.owner = excluded.owner or holds.expires_at < now())
     returning seat, owner, expires_at`,
    [params.seat, body.owner],
  );
  return rows[0] ?? reply.code(409).send({ error: 'the seat is taken' });
});
app.post('/seats/:seat/confirm', async ({ params, body }, reply) => {
  const { rows } = await pool.query(
    `update holds set is_confirmed = true
     where seat = $1 and owner = $2 and (is_confirmed or expires_at >= now()) returning seat, owner`,
    [params.seat, body.owner],
  );
  return rows[0] ?? reply.code(409).send({ error: 'you do not hold the seat' });
});
app.get('/seats', async () => {
  const { rows } = await pool.query(
    'select seat, owner, is_confirmed from holds where is_confirmed or expires_at >= now() order by seat',
  );
  return rows;
});
await listen(app);
