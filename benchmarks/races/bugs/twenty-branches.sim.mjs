import assert from 'node:assert/strict';
import { http, postgres, redis } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'twenty-branches',
  createServers: () => ({
    db: postgres({
      schema:
        'create table runs (id serial primary key, company text, results jsonb, is_queued bool);',
    }),
    redis: redis({ persistence: 'always' }),
    directory: http({
      'GET /profile/:company': { status: 200, body: { employees: 120 } },
      'GET /news/:company': { status: 200, body: { articles: 3 } },
    }),
  }),
  workers: 2,
  async round({ send, id, number }) {
    await send('POST /runs', { company: `company-${id}-${number}` });
    await send('GET /runs');
  },
  proof: {
    faults: [{ kind: 'slow-responses', target: 'directory', delay: '300ms', at: '0s', for: '2s' }],
    async client({ send, wait }) {
      await send('POST /runs', { company: 'acme' });
      await wait('4s');
      assert.equal((await send('GET /runs'))[0].status, 'completed');
    },
  },
});
