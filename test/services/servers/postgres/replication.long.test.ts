import { expect, test } from 'vitest';

import { postgres } from '../../../../src/api/services.ts';
import type { Queries } from '../../../../src/services/queries/queries.ts';
import type { ReplicationOptions } from '../../../../src/services/servers/postgres/replication/options.ts';
import { runServices } from '../../define/run-services.ts';

const schema = 'create table item (id serial primary key, name text)';
const NAMES = "select coalesce(string_agg(name, ' ' order by id), '') from item";
const insert = (name: string): string => `insert into item (name) values ('${name}')`;

/** A time to wait, or a server and its SQL. */
type Step = `${number}s` | readonly [server: string, sql: string];

/** Returns the first value or the error code of each query that has either. */
async function run(
  options: ReplicationOptions,
  faults: readonly object[],
  steps: readonly Step[],
): Promise<unknown[]> {
  const results: unknown[] = [];
  const query = async ({ sql }: Queries, server: string, text: string): Promise<void> => {
    const rows = await sql(server, text).catch(({ code }: { code: string }) => [{ code }]);
    results.push(...Object.values<unknown>(rows[0] ?? {}));
  };
  const { failures } = await runServices({
    services: { db: postgres({ server: true, replicas: 1, schema, ...options }) },
    duration: '30s',
    faults: faults.map((fault, index) => ({ id: `f${index}`, ...fault })) as never,
    async client(context) {
      for (const step of steps)
        await (typeof step === 'string' ? context.wait(step) : query(context, ...step));
    },
  });
  expect(failures).toEqual([]);
  return results;
}

const killPrimary = { kind: 'kill', target: 'db1', at: '2s', for: '6s' };

test('a replica shows a commit after its lag, and rejects writes', async () => {
  const replayed = ['db-replica', 'select pg_last_wal_replay_lsn()'] as const;
  const results = await run(
    { replicationLagMs: 500 },
    [],
    [
      ['db', `begin; ${insert('a')}; commit; select pg_current_wal_lsn()`],
      ['db-replica', NAMES],
      replayed,
      '1s',
      ['db-replica', NAMES],
      replayed,
      ['db-replica', insert('b')],
    ],
  );
  expect(results).toEqual(['0/3000100', '', '0/3000000', 'a', '0/3000100', '25006']);
});

test.for([
  ['local', 'a c'],
  ['on', 'a b c'],
] as const)('with synchronousCommit %s, a failover keeps %s', async ([synchronousCommit, kept]) => {
  const results = await run(
    { synchronousCommit, replicationLagMs: 1_000 },
    [killPrimary],
    [
      ['db', insert('a')],
      '1.5s',
      ['db', insert('b')],
      '5s',
      ['db', insert('c')],
      '4s',
      ['db', NAMES],
      ['db1', NAMES],
      ['db1', insert('d')],
    ],
  );
  expect(results).toEqual([kept, kept, '25006']);
});

test('a request that commits synchronously can sleep afterwards', async () => {
  const step = ['db', `begin; ${insert('a')}; commit; select pg_sleep(1); ${NAMES}`] as const;
  expect(await run({ synchronousCommit: 'on' }, [], [step])).toEqual(['a']);
});

test('a planned failover loses nothing, whatever the lag', async () => {
  const failover = { kind: 'failover', target: 'db', at: '1s' };
  const steps: Step[] = [['db', insert('a')], '2s', ['db', NAMES], ['db1', insert('b')]];
  expect(await run({ replicationLagMs: 20_000 }, [failover], steps)).toEqual(['a', '25006']);
});

test('a replica that synchronous commits went on without is not promoted', async () => {
  const faults = [
    { kind: 'kill', target: 'db2', at: '1s', for: '8s' },
    { kind: 'kill', target: 'db1', at: '8s', for: '8s' },
  ];
  const steps: Step[] = ['2s', ['db', insert('a')], '15s', ['db1', insert('b')], ['db', NAMES]];
  expect(await run({ synchronousCommit: 'on' }, faults, steps)).toEqual(['a b']);
});

test.for([
  ['select pg_promote()', 'pg_promote'],
  ['set synchronous_commit = local', 'synchronous_commit'],
] as const)('%s makes the run inconclusive', async ([text, feature]) => {
  const { unsupported } = await runServices({
    services: { db: postgres({ server: true, replicas: 1, schema, synchronousCommit: 'on' }) },
    async client({ sql }) {
      await sql('db', text).catch(() => null);
    },
  });
  expect(unsupported[0]?.feature).toContain(feature);
});

/** A client with a long transaction on the replica, during which the primary runs `change`. */
function readDuring(change: string) {
  return runServices({
    services: { db: postgres({ server: true, replicas: 1, schema }) },
    async client({ sql, wait }) {
      const read = sql('db2', `select count(*) from item; select pg_sleep(2)`).catch(() => null);
      await wait('1s');
      await sql('db', change);
      await read;
    },
  });
}

test('a replay that needs the lock of a query on the replica makes the run inconclusive', async () => {
  const { unsupported } = await readDuring('truncate item');
  expect(unsupported).toMatchObject([{ node: 'db2', feature: 'a recovery conflict' }]);
});

test.for([[insert('a'), ['standby-feedback']]] as const)(
  '%s during a query on the replica gives the notes %j',
  async ([change, kinds]) => {
    expect((await readDuring(change)).notes.map(({ kind }) => kind)).toEqual(kinds);
  },
);

test.for([['9s', ['missing-standby']]] as const)(
  'a synchronous standby that is down for %s gives the notes %j',
  async ([time, kinds]) => {
    const { notes } = await runServices({
      services: { db: postgres({ server: true, replicas: 1, schema, synchronousCommit: 'on' }) },
      duration: '15s',
      faults: [{ id: 'f1', kind: 'kill', target: 'db2', at: '1s', for: time }],
      async client({ sql, wait }) {
        await wait('1.5s');
        await sql('db', insert('a'));
        await wait('10s');
        await sql('db2', NAMES);
      },
    });
    expect(notes.map(({ kind }) => kind)).toEqual(kinds);
  },
);

test('replication options without replicas are rejected', () => {
  expect(() => postgres({ server: true, replicationLagMs: 5 })).toThrow('replicas: 1');
});
