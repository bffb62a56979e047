// An owner steps down only if another one remains. The lock prevents a write skew.
import { connectPostgres, runTransaction } from '../services/lib/connections.js';
import { serve } from '../services/lib/serve.js';

const pool = connectPostgres();

serve({
  'POST /roles': ({ body: { id, role } }) =>
    runTransaction(pool, async (client) => {
      const { rows } = await client.query('select * from members for update');
      const hasOtherOwner = rows.some((row) => row.role === 'owner' && row.id !== id);
      if (role !== 'owner' && !hasOtherOwner) return [403, {}];
      await client.query('update members set role = $2 where id = $1', [id, role]);
      return [200, {}];
    }),
});
