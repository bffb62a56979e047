// The expected values are those of PostgreSQL 15 after `pg_ctl restart`, and of MariaDB 10.11.

import { expect, test } from 'vitest';

import { postgres } from '../../../src/api/services.ts';
import type { Server } from '../../../src/services/servers/server.ts';
import { runServices } from '../define/run-services.ts';

/** Runs a statement every 10 s, with a fault between each two, and returns their first values. */
async function run(db: Server, faults: readonly object[], statements: readonly string[]) {
  const results: unknown[] = [];
  const { failures } = await runServices({
    services: { db },
    duration: `${statements.length * 10}s`,
    faults: faults.map((fault, index) => ({
      id: `f${index}`,
      at: `${index * 10 + 2}s`,
      ...fault,
    })) as never,
    async client({ sql, wait }) {
      for (const text of statements) {
        results.push(...Object.values<unknown>((await sql('db', text))[0] ?? {}));
        await wait('10s');
      }
    },
  });
  expect(failures).toEqual([]);
  return results;
}

const restart = (kind: string, target = 'db'): object => ({ kind, target, for: '1s' });

const schema = `
  create unlogged table cache (id serial primary key); insert into cache default values;
  create unlogged table entry (id int references cache);
  create table kept () inherits (cache); insert into kept values (0);
  create table item (id serial);
  create sequence down increment -2; create sequence cached cache 5; create sequence small maxvalue 10;
  create sequence unused; create sequence early; select nextval('early');`;
const ADVANCE = `select concat_ws(' ', (select count(*) from only cache), nextval('cache_id_seq'),
  nextval('item_id_seq'), nextval('down'), nextval('cached'))`;

test.for([{ server: true }])(
  'a crash of PostgreSQL empties unlogged tables and skips sequence values, but a shutdown does not (%o)',
  async ({ server }) => {
    const results = await run(
      postgres({ schema, server }),
      ['stop', 'kill', 'power-loss', 'kill'].map((kind) => restart(kind)),
      [
        ADVANCE,
        ADVANCE,
        ADVANCE,
        `select nextval('small'); ${ADVANCE}`,
        `select concat_ws(' ', nextval('unused'), nextval('early'), last_value, (select count(*) from kept)) from small`,
      ],
    );
    expect(results).toEqual([
      '1 2 1 -1 1',
      '1 3 2 -3 6',
      '0 1 35 -69 43',
      '0 1 68 -135 80',
      '1 2 10 1',
    ]);
  },
);
