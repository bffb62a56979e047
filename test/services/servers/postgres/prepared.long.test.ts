import { expect, test } from 'vitest';

import { postgres } from '../../../../src/api/services.ts';
import type { Server } from '../../../../src/services/servers/server.ts';
import { runServices } from '../../define/run-services.ts';

const schema = `create table item (id int); insert into item values (0);
  create unlogged table cache (id int); create sequence counter`;
const PREPARE = `begin; update item set id = 1; prepare transaction 'g'`;
const AGE = `select gid || ' ' || extract(epoch from now() - prepared)::int from pg_prepared_xacts`;

/** A time to wait, or SQL and its server. */
type Step = `${number}s` | readonly [sql: string, server?: string];

/** Collects the first value or the error code of each query that has either. */
async function run(
  services: Record<string, Server>,
  kinds: readonly string[],
  steps: readonly Step[],
) {
  const values: unknown[] = [];
  const result = await runServices({
    services,
    duration: '20s',
    faults: kinds.map((kind, at) => ({
      id: kind,
      kind,
      target: 'db',
      at: `${2 * at + 2}s`,
      ...(kind !== 'failover' && { for: '1s' }),
    })) as never,
    async client({ sql, wait }) {
      for (const step of steps)
        if (typeof step === 'string') await wait(step);
        else {
          const rows = await sql(step[1] ?? 'db', step[0]).catch(({ code }) => [{ code }]);
          values.push(...Object.values<unknown>(rows[0] ?? {}));
        }
    },
  });
  return { ...result, values };
}

const db = postgres({ schema, server: true });

test('a prepared transaction keeps its locks across restarts, on its own server and in its own run', async () => {
  for (const seconds of [9, 10]) {
    const { values } = await run(
      { db, other: db },
      ['kill', 'power-loss', 'stop'],
      [
        [`select ${seconds}`, 'other'],
        [PREPARE, 'other'],
        [PREPARE],
        `${seconds}s`,
        [AGE],
        [`select mode from pg_locks where relation = 'item'::regclass and pid is null`],
        [`set lock_timeout = '1s'; update item set id = 2`],
        ['table item'],
        [`commit prepared 'g'`],
        ['table item'],
        ['table item', 'other'],
      ],
    );
    expect(values).toEqual([seconds, `g ${seconds}`, 'RowExclusiveLock', '55P03', 0, 1, 0]);
  }
});

test('a crash does not wait for the locks of a prepared transaction', async () => {
  const { values, notes } = await run(
    { db },
    ['kill'],
    [
      [`begin; insert into cache values (1); drop sequence counter; prepare transaction 'g'`],
      '5s',
      [AGE],
    ],
  );
  expect(values).toEqual(['g 5']);
  expect(notes.map(({ message }) => message).join()).toContain('unlogged');
});
