import assert from 'node:assert/strict';
import { simulation } from 'splitbrain';
import { postgres, redis } from 'splitbrain/services';

const schema = `create table wallets (id text primary key, balance int); create table entries (name text);
  insert into wallets values ('w-1', 100), ('w-2', 100)`;

/** Sends one step every 300 ms. The requests of a step, which `|` separates, are concurrent. */
function bank(name, steps, { check, env = {}, ...options }) {
  return simulation({
    name,
    services: {
      db: postgres({ schema, server: true }),
      cache: redis(),
      api: { entry: new URL('bank/server.js', import.meta.url), dependsOn: ['db'], env },
    },
    async client({ http, wait }) {
      for (const step of steps) {
        await wait('300ms');
        for (const [route, body = ''] of step.split('|').map((request) => request.split(' ')))
          http.post('api', `/${route}`, body).catch(() => null);
      }
    },
    ...(check
      ? { invariants: { check: { eventually: check, within: '1s' } } }
      : { checks: { 'no-resource-leaks': true } }),
    duration: '4s',
    ...options,
  });
}

const total = async (sql) => (await sql('db', 'select sum(balance) from wallets'))[0].sum;
const deposits = (...counts) => counts.map((count) => Array(count).fill('deposit w-1').join('|'));

export const lostUpdate = bank(
  'lost-update',
  ['note a|note b', ...deposits(1, 1, 1, 2, 1, 1, 1, 1)],
  {
    check: async ({ sql }) => assert.equal(await total(sql), 209),
  },
);
export const doubleInsert = bank(
  'double-insert',
  ['register ann|register bob', 'register cid|register cid', 'register dan|register eve'],
  {
    check: async ({ sql }) =>
      assert.deepEqual(
        await sql('db', 'select name from entries group by name having count(*) > 1'),
        [],
      ),
  },
);
export const halfTransfer = bank('half-transfer', Array(8).fill('transfer'), {
  faults: [{ when: { request: 'update *', nth: 3 }, kind: 'kill', target: 'api', for: '100ms' }],
  check: async ({ sql }) => assert.equal(await total(sql), 200),
});
export const staleCache = bank('stale-cache', ['balance w-1', 'bonus w-1', 'bonus w-2'], {
  check: async ({ http }) => assert.equal((await http.post('api', '/balance', 'w-1')).body, 105),
});
export const wrongSum = bank('wrong-sum', ['bonus w-1', 'note a'], {
  check: async ({ sql }) => assert.equal(await total(sql), 200),
});
export const uncommitted = bank('uncommitted', ['leak', 'note a'], {
  faults: [{ kind: 'kill', target: 'db', at: '2s', for: '500ms' }],
  check: async ({ sql }) => (await sql('db', 'select name from entries')).length === 1,
});
export const hiddenLeak = bank('hidden-leak', ['leak', 'note a', 'audit b'], {});
export const sharedConnection = bank('shared-connection', ['pooled a', 'note b'], {});
export const busyPools = bank(
  'busy-pools',
  Array(5).fill('later a|audit b|note c|knex d|knex e|knex f|tagged g|tagged h|tagged i'),
  { env: { POOL: '2' } },
);
