// At least one doctor must stay on call. The bug: under snapshot isolation, each of two doctors
// sees that the other is on call, and both leave.
import { connectPostgres, runTransaction } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const SERIALIZATION_FAILURE = '40001';
const SET_ON_CALL = 'update doctors set is_on_call = $2, updated_at = now() where id = $1';
const pool = connectPostgres();

async function leave(client, id) {
  const { rows } = await client.query(
    IS_BUGGY
      ? 'select id, is_on_call from doctors'
      : 'select id, is_on_call from doctors order by id for update',
  );
  if (!rows.some((doctor) => doctor.is_on_call && doctor.id !== id))
    return [409, { error: 'no other doctor is on call' }];
  await client.query(SET_ON_CALL, [id, false]);
  return [200, { id, isOnCall: false }];
}

serve({
  async 'POST /doctors/:id/leave'({ params }) {
    const isolation = IS_BUGGY ? 'repeatable read' : 'read committed';
    try {
      return await runTransaction(pool, (client) => leave(client, Number(params.id)), isolation);
    } catch (error) {
      if (error.code === SERIALIZATION_FAILURE) return [409, { error: 'try again' }];
      throw error;
    }
  },
  async 'POST /doctors/:id/return'({ params }) {
    await pool.query(SET_ON_CALL, [params.id, true]);
    return [200, { id: Number(params.id), isOnCall: true }];
  },
  async 'GET /doctors'() {
    return [200, (await pool.query('select * from doctors order by id')).rows];
  },
});
