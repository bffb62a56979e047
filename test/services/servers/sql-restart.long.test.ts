// The expected values are those of PostgreSQL 15 after `pg_ctl restart`, and of MariaDB 10.11.

import { expect, test } from 'vitest';

import { mysql, postgres } from '../../../src/api/services.ts';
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

test.for([{ server: true }, { server: false }])(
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

test('a primary recovers from a crash, and a promoted standby has no unlogged rows', async () => {
  const step = `insert into item default values; insert into cache default values;
    select concat_ws(' ', max(id), (select count(*) from only cache)) from item`;
  const results = await run(
    postgres({ schema, server: true, replicas: 1 }),
    [restart('kill', 'db1'), { kind: 'failover', target: 'db' }, restart('kill', 'db2')],
    [step, step, step, step],
  );
  expect(results).toEqual(['1 2', '34 1', '67 1', '100 1']);
});

test('a restart of MariaDB loses MEMORY rows, global variables and reserved numbers', async () => {
  const tables = `create table cache (id int) engine memory; create sequence counter;
    create table item (id int auto_increment primary key);`;
  const change = `insert into cache values (1); set global div_precision_increment = 8;
    insert into item select null from seq_1_to_4; delete from item where id = 4`;
  const read = `insert into item values ();
    select concat_ws(' ', count(*), last_insert_id(), nextval(counter), @@global.div_precision_increment) from cache`;
  const results = await run(
    mysql({ schema: tables }),
    [restart('stop'), restart('kill')],
    [`${change}; ${read}; delete from item where id = 8`, `${read}; ${change}`, read],
  );
  // The insert of four rows reserves seven numbers.
  expect(results).toEqual(['1 8 1 8', '0 9 1001 4', '0 14 2001 4']);
});
