import assert from 'node:assert/strict';
import { redis } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: { redis: redis({ persistence: 'always' }), api: { entry: 'api.cjs' } },
  ...posts('/items'),
  invariants: {
    'a new item is accepted': {
      async eventually({ http }) {
        const { status, body } = await http.post('api', '/items', 'last');
        assert.ok(status === 200, body?.error);
      },
    },
  },
});
