import assert from 'node:assert/strict';
import { postgres } from 'splitbrain/services';

import { bugSimulation } from '../../common/simulation.mjs';
import { users } from '../../common/workloads.mjs';

const schema =
  'create table items (name text primary key); create table audit (name text primary key);';

export default bugSimulation(import.meta.url, {
  services: { db: postgres({ server: true, schema }), api: { entry: 'api.cjs' } },
  ...users(({ http }, name) =>
    http.post('api', Math.random() < 0.5 ? '/items' : '/audited-items', name),
  ),
  invariants: {
    async 'every accepted item is stored'({ responses, sql }) {
      const stored = (await sql('db', 'select name from items')).map(({ name }) => name);
      const accepted = responses()
        .filter(({ ok }) => ok)
        .map(({ request }) => request.body);
      const missing = accepted.filter((name) => !stored.includes(name));
      assert.ok(missing.length === 0, `missing: ${missing.join(', ')}`);
    },
  },
});
