import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { afterAll, expect, test } from 'vitest';

import { postgres } from '../../src/services/servers/postgres/index.ts';
import { runSeed } from '../renaming/verdicts.ts';
import { serviceWorld } from '../services/runtime/service-world.ts';

const project = import.meta.dirname;
const schema = 'create table account (id serial primary key, owner text, balance integer)';

test.each([
  ['pg', ['1 0 1', '22012', 'news hello']],
  ['knex', ['7']],
  ['drizzle', ['7']],
  ['sequelize', ['max']],
  ['typeorm', ['max 2']],
  ['postgres', ['ann bob cid']],
])('%s works with PostgreSQL', async (name, expected) => {
  const { simulation, log } = serviceWorld({
    project,
    guard: false,
    servers: { db: postgres({ schema }) },
    services: {
      app: {
        entry: join(project, 'clients', `${name}.js`),
        env: { DATABASE_URL: 'postgres://app:secret@db/shop' },
      },
    },
  });
  await simulation.runAsync({ untilUs: 20_000_000 });
  expect(simulation.failures).toEqual([]);
  expect(new Set(log.map((line) => line.split(' ').slice(2).join(' ')))).toEqual(new Set(expected));
});

/**
 * The example needs the packages that are installed here. It is copied into `.splitbrain`, because
 * concurrent tests assert that everything else is unchanged.
 */
const copy = join(project, '.splitbrain/example');
afterAll(() => {
  rmSync(copy, { recursive: true, force: true });
});

test('two replicas sell a seat twice, unless one statement checks and reserves it', async () => {
  for (const name of ['tickets', 'tickets.sim.js'])
    cpSync(join(project, '../../examples', name), join(copy, name), { recursive: true });
  const simulation = 'test/packages/.splitbrain/example/tickets.sim.js:tickets';
  expect(await runSeed(simulation, '1')).toContain('Lost update');
  expect(await runSeed(`${simulation}-fixed`, '1')).toContain('1 passed, 0 failed');
});
