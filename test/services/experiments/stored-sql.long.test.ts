import { expect, test } from 'vitest';

import { mysql, postgres } from '../../../src/api/services.ts';
import {
  readStoredData,
  writeStoredNumber,
} from '../../../src/services/experiments/stores/stored-data.ts';
import type { World } from '../../../src/scenario/run/world.ts';
import { RawSocket } from '../../../src/services/experiments/stores/raw-socket.ts';
import type { CheckPhase } from '../../../src/services/fault-tolerance/check-phase.ts';
import {
  logInToMysql,
  logInToPostgres,
  runMysql,
  runPostgres,
  ServerSocket,
} from '../../../src/services/queries/index.ts';
import { findEndpoint, type DatabaseEndpoint } from '../../../src/services/servers/index.ts';
import type { Client } from '../define/service-runs.ts';
import { withStores } from './with-stores.ts';

const NAME = 'a "b", (\\)';
const ITEM = {
  id: 1,
  name: NAME,
  note: null,
  price: 2.5,
  big: '9007199254740993',
  at: '2026-03-04T05:06:07.089Z',
  raw: '00ff',
};
const client: Client = async ({ sql, wait }) => {
  await wait('500ms');
  await sql('db', 'insert into counts values (7), (7), (3)');
};

function expectItemsAndCounts(world: World): void {
  const data = readStoredData(world);
  expect(data).toEqual({
    'db.items': [ITEM],
    'db.counts': [{ n: 3 }, { n: 7 }, { n: 7 }],
    'db.audit.log': [],
  });
  expect(writeStoredNumber(world, 'db.items', ITEM, 'price', 1)).toBe(true);
  expect(writeStoredNumber(world, 'db.counts', { n: 7 }, 'n', 8)).toBe(true);
  expect(writeStoredNumber(world, 'db.counts', { n: 3 }, 'n', -1)).toBe(false);
  expect(writeStoredNumber(world, 'db.items', ITEM, 'name', 1)).toBe(false);
  expect(readStoredData(world)).toMatchObject({
    'db.items': [{ price: 1 }],
    'db.counts': [{ n: 3 }, { n: 7 }, { n: 8 }],
  });
}

const POSTGRES_SCHEMA = `
  create table items (id serial primary key, name text, note text, price numeric, big int8, at timestamptz, raw bytea);
  insert into items values (1, '${NAME}', null, 2.5, ${ITEM.big}, '${ITEM.at}', '\\x00ff');
  create table counts (n int check (n >= 0));
  create view names as select name from items;
  create schema audit; create table audit.log (t text)`;
const MYSQL_SCHEMA = `
  create table items (id int primary key, name text, note text, price decimal(9, 2), big bigint, at datetime(3), raw blob);
  insert into items values (1, '${NAME.replace('\\', '\\\\')}', null, 2.5, ${ITEM.big}, '2026-03-04 05:06:07.089', x'00ff');
  create table counts (n int check (n >= 0));
  create view names as select name from items;
  create database audit; create table audit.log (t text)`;

test.for([{ server: true }])('reads and changes PostgreSQL with %o', async (options) => {
  const db = postgres({ schema: POSTGRES_SCHEMA, password: 'secret', ...options });
  await withStores({ services: { db }, client }, expectItemsAndCounts);
});

test.for([
  [
    'PostgreSQL',
    () => postgres({ schema: POSTGRES_SCHEMA, server: true }),
    'begin; lock table counts',
  ],
  ['MySQL', () => mysql({ schema: MYSQL_SCHEMA }), 'lock tables counts write'],
] as const)('leaves out a locked table of %s', async ([name, createServer, lock]) => {
  await withStores({ services: { db: createServer() }, client }, (world, phase) => {
    holdLock(phase, name, lock);
    expect(Object.keys(readStoredData(world)).sort()).toEqual(['db.audit.log', 'db.items']);
    expect(writeStoredNumber(world, 'db.counts', { n: 3 }, 'n', 1)).toBe(false);
  });
});

/** Runs a statement on a connection that stays open. */
function holdLock(phase: CheckPhase, product: string, statement: string): void {
  const host = phase.simulation.hosts.find(({ name }) => name === 'db')!;
  const endpoint = findEndpoint(host) as DatabaseEndpoint;
  const [logIn, run] =
    product === 'MySQL' ? [logInToMysql, runMysql] : [logInToPostgres, runPostgres];
  phase.act('lock', () => {
    const socket = new ServerSocket(
      new RawSocket(phase.prober!, phase.activity.tcp.machineOf(host.id), endpoint.port),
    );
    // The query functions reject a statement that leaves its transaction open.
    logIn(socket, endpoint)
      .then(() => run(socket, statement))
      .catch(() => null);
  });
  phase.wait(500_000);
}
