import assert from 'node:assert/strict';
import { simulation } from 'splitbrain';
import { postgres } from 'splitbrain/services';

import { copyExample } from './copy-example.mjs';

const schema = 'create table profiles (id integer primary key, version integer)';

/** The fixed read-your-writes example, on a synchronous cluster that must lose nothing. */
export default simulation({
  name: 'postgres-failover',
  services: {
    api: {
      entry: new URL('fixed.js', copyExample('stale-read')),
      env: {
        DATABASE_URL: 'postgres://postgres@db',
        REPLICA_URL: 'postgres://postgres@db-replica',
      },
    },
    db: postgres({ server: true, replicas: 1, synchronousCommit: 'on', schema }),
  },
  clients: 2,
  async client({ id, http, wait }) {
    const browser = http.with({ cookies: true });
    let acknowledged = 0;
    for (let version = 1; version <= 18; version += 1) {
      await wait('1s');
      const saved = await browser.put('api', `/profiles/${id}`, { version }).catch(() => null);
      if (saved?.status === 200) acknowledged = version;
      const loaded = await browser.get('api', `/profiles/${id}`).catch(() => null);
      if (loaded?.status === 200)
        assert.ok((loaded.body.version ?? 0) >= acknowledged, 'stale read');
    }
  },
  invariants: {
    'every member has the acknowledged writes': {
      async eventually({ responses, sql }) {
        for (const member of ['db1', 'db2']) {
          const rows = await sql(member, 'select id, version from profiles');
          for (const { params, request } of responses('PUT /profiles/:id').filter(({ ok }) => ok)) {
            const row = rows.find(({ id }) => id === Number(params.id));
            assert.ok(row?.version >= request.body.version, `${member} lost a write`);
          }
        }
      },
    },
    'the primary accepts writes': {
      eventually: ({ sql }) => sql('db', 'delete from profiles where false'),
    },
  },
  duration: '20s',
  faults: 'auto',
});
