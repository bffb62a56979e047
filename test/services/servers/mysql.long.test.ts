import { join } from 'node:path';

import { expect, test } from 'vitest';

import { CallLog } from '../../../src/sim/calls/call-log.ts';
import { findCalls } from '../../sim/calls/call-lines.ts';
import { serviceWorld, type ServiceWorld } from '../runtime/service-world.ts';
import { loadServer } from './load-server.ts';

const mysql = await loadServer('mysql');

/** The project in which mysql2 is installed. */
const project = join(import.meta.dirname, '../../conformance');
const schema = `
  create table account (id int auto_increment primary key, amount int not null);
  create table transfer (id int auto_increment primary key, source int, at timestamp(6) default now(6));
  insert into account (amount) values (100), (100), (100), (100);`;

function world(program: string, names: readonly string[], seed = '1'): ServiceWorld {
  const entry = join(project, 'programs', program);
  return serviceWorld({
    project,
    seed,
    guard: false,
    servers: { db: mysql({ schema, database: 'bank' }) },
    services: Object.fromEntries(names.map((name) => [name, { entry }])),
  });
}

test("MariaDB uses the run's clock and seed", async () => {
  const run = async (): Promise<readonly string[]> => {
    const { simulation, log } = world('mysql-facts.cjs', ['app']);
    const { calls } = CallLog.of(simulation);
    await simulation.runAsync({ untilUs: 5_000_000 });
    expect(findCalls(calls, 'UPDATE account *', 'select sum*', 'select nothing *')).toEqual([
      expect.stringContaining('< 3 => OK, 2 rows'),
      expect.stringContaining('id < ? [3] => 1 row: [14]'),
      expect.stringContaining('=> !ERROR 1054'),
    ]);
    expect(simulation.failures).toEqual([]);
    return [simulation.trace.hash(), ...log.map((line) => line.split(' ').slice(2).join(' '))];
  };
  const first = await run();
  expect(await run()).toEqual(first);
  const [, now, , ...others] = first;
  expect(now).toBe('2026-01-01 00:00');
  expect(others).toEqual(['2 2', '14', 'ER_BAD_FIELD_ERROR', 'ER_BAD_DB_ERROR']);
});

test('timeouts, sleep and get_lock use simulated time', async () => {
  const { simulation, log } = world('mysql-time-limits.cjs', ['app']);
  await simulation.runAsync({ untilUs: 200_000_000 });
  expect(simulation.failures).toEqual([]);
  expect(simulation.limits.tolerated).toMatchObject([{ feature: 'sleep (MySQL)' }]);
  expect(log.flatMap((line) => /app (\d+ s .*)/.exec(line)?.[1] ?? [])).toEqual([
    '0 s {"@@innodb_lock_wait_timeout":50}',
    '2 s {"sleep(2)":0}',
    '1 s {"got":0}',
    '1 s {"got":1}',
    '2 s 1205',
    '1 s 1969',
    '1 s 1969',
    '0 s {"sleep(0 * id)":0}',
    '2 s closed',
  ]);
});

test('a deadlock of XA transactions is reported as not simulated', async () => {
  const { simulation } = world('mysql-xa-deadlock.cjs', ['app']);
  await simulation.runAsync({ untilUs: 1_000_000 });
  expect(simulation.failures).toEqual([]);
  expect(simulation.limits.unsupported.map(({ feature }) => feature)).toEqual([
    // Not product wording: the name of a feature, which stored results contain.
    'a deadlock in an XA transaction (MySQL)',
  ]);
});
