import assert from 'node:assert/strict';
import { simulation } from 'splitbrain';
import { mongodb } from 'splitbrain/services';

/** Transactions, retryable writes and causal reads with majority concerns, which lose nothing. */
export default simulation({
  name: 'mongodb-failover',
  services: {
    api: { entry: new URL('../../test/packages/programs/mongodb-bank.cjs', import.meta.url) },
    db: mongodb({ members: 3, replicationLagMs: 50 }),
  },
  clients: 2,
  async client({ id, http, wait }) {
    const post = (path, body) => http.post('api', path, body).catch(() => null);
    let acknowledged = 0;
    for (let attempt = 1; attempt <= 10; attempt += 1) {
      await wait('2s');
      await post('/transfers', { id: `${id}-${attempt}`, from: id, to: 10 + (attempt % 3) });
      const counter = await post('/counters', { id });
      if (counter?.status !== 200) continue;
      const { written, read } = counter.body;
      assert.ok(written > acknowledged, 'an increment was lost');
      assert.ok(written <= attempt, 'an increment was applied twice');
      assert.ok(read >= written, 'a causal read is stale');
      acknowledged = written;
    }
  },
  invariants: {
    'every member has the acknowledged transfers, each in full': {
      async eventually({ responses, mongodb }) {
        for (const member of ['db1', 'db2', 'db3']) {
          const stored = (await mongodb(member, 'bank.transfers')).map(({ _id }) => _id);
          for (const { ok, request } of responses('POST /transfers'))
            assert.ok(!ok || stored.includes(request.body.id), `${member} lost a transfer`);
          const accounts = await mongodb(member, 'bank.accounts');
          assert.equal(
            accounts.reduce((sum, { balance }) => sum + balance, 0),
            0,
          );
        }
      },
    },
    'the primary accepts writes': {
      async eventually({ mongodb }) {
        await mongodb('db', 'bank', { insert: 'probes', documents: [{}] });
      },
    },
  },
  duration: '30s',
  faults: 'auto',
});
