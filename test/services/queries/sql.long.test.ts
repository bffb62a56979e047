import { expect, test } from 'vitest';

import { mysql, postgres } from '../../../src/api/services.ts';
import { runServices } from '../define/run-services.ts';
import { runQueries } from './run-queries.ts';

const containing = (text: string): unknown => expect.stringContaining(text);
const TEXT = `it's "Zoë" \\ ? $1`;
const AT = new Date('2026-03-04T05:06:07.089Z');

test.for([false])('sql() queries PostgreSQL (server: %s)', async (server) => {
  const schema = `create table item (
    id bigserial, name text, price numeric(20, 2), at timestamptz, tags text[], doc jsonb, raw bytea)`;
  const values = [TEXT, 2.5, AT, [TEXT, null], { a: [1] }, Buffer.from([0, 255])];
  const db = postgres({ schema, server, password: 'secret' });
  const results = await runQueries({ db }, ({ sql }) => [
    () => sql('db', 'insert into item values (default, $1, $2, $3, $4, $5, $6)', values),
    () => sql('db', 'select * from item where name = any($1)', [[TEXT]]),
    () => sql('db', 'select count(*), 9007199254740993 as big, true as yes, null as no from item'),
    () => sql('db', 'begin; delete from item; select 1 as one; commit'),
    () => sql('db', 'selec 1'),
    () => sql('db', 'begin'),
    () => sql('db', 'select $1', [undefined]),
  ]);
  const [name, price, at, tags, doc, raw] = values;
  expect(results).toEqual([
    [],
    [{ id: 1, name, price, at, tags, doc, raw }],
    [{ count: 1, big: '9007199254740993', yes: true, no: null }],
    [{ one: 1 }],
    containing('syntax error'),
    containing('rolled back'),
    containing('parameter 1'),
  ]);
});

test('sql() queries MySQL', async () => {
  const schema = `create table item (
    id serial, name text, price decimal(20, 2), at datetime(3), day date, raw blob, note text)`;
  const values = [TEXT, 2.5, AT, '2026-03-04', Buffer.from([0, 255]), null];
  const results = await runQueries({ db: mysql({ schema, database: 'shop' }) }, ({ sql }) => [
    () => sql('db', 'insert into item values (default, ?, ?, ?, ?, ?, ?)', values),
    () => sql('db', "select *, '?' as mark from item where name = ?", [TEXT]),
    () => sql('db', 'begin; select count(*) as count from item; commit'),
    () => sql('db', 'select * from missing'),
    () => sql('db', 'begin'),
  ]);
  const [name, price, at, day, raw, note] = values;
  expect(results).toEqual([
    [],
    [{ id: 1, name, price, at, day, raw, note, mark: '?' }],
    [{ count: 1 }],
    containing('shop.missing'),
    containing('rolled back'),
  ]);
});

test('a run is inconclusive unless the clock of MySQL shows its date', async () => {
  let rows;
  const { world } = await runServices({
    startDate: '2040-07-01',
    services: { db: mysql() },
    async client({ sql }) {
      rows = await sql('db', 'select year(now()) as year');
    },
  });
  // The result depends on the installed release of MariaDB.
  const rejected = world.simulation.limits.unsupported.map(({ feature }) => feature);
  expect([[{ year: 2040 }], [containing('2038')]]).toContainEqual(rows ?? rejected);
});
