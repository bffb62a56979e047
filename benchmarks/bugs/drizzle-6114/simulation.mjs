import assert from 'node:assert/strict';
import { postgres } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { posts } from '../../common/workloads.mjs';

export default bugSimulation(import.meta.url, {
  services: {
    db: postgres({
      server: true,
      schema:
        'create table items (name text primary key); create table audit (name text primary key);',
    }),
    api: { entry: 'api.cjs' },
  },
  ...posts('/items'),
  invariants: {
    async 'a transaction is stored completely or not at all'({ sql }) {
      const partial = await sql('db', 'select name from items except select name from audit');
      assert.ok(partial.length === 0, `not audited: ${partial.map(({ name }) => name).join(', ')}`);
    },
  },
});
