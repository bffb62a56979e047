import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { afterAll, expect, test } from 'vitest';

import { postgres } from '../../src/services/servers/postgres/index.ts';
import { runSeed } from '../renaming/verdicts.ts';
import { serviceWorld } from '../services/runtime/service-world.ts';
import { listSeeds } from '../support/seeds.ts';

const project = import.meta.dirname;
const schema = 'create table account (id serial primary key, owner text, balance integer)';

test.each([
  ['pg', ['1 0 1', '22012', 'news hello']],
  ['knex', ['7']],
  ['drizzle', ['7']],
  ['sequelize', ['max']],
  ['typeorm', ['max 2']],
  ['postgres', ['ann bob cid']],
])('%s works with PostgreSQL, deterministically', async (name, expected) => {
  const hashes = new Set<string>();
  for (let run = 0; run < 2; run += 1) {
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
    expect(new Set(log.map((line) => line.split(' ').slice(2).join(' ')))).toEqual(
      new Set(expected),
    );
    hashes.add(simulation.trace.hash());
  }
  expect(hashes.size).toBe(1);
});

/** Expects seed 1 to show the bug, and the fixed variant to pass. */
async function expectBugAndFix(simulation: string, evidence: string): Promise<void> {
  expect(await runSeed(simulation, '1')).toContain(evidence);
  for (const seed of listSeeds(1))
    expect(await runSeed(`${simulation}-fixed`, `${seed}`)).toContain('1 passed, 0 failed');
}

test('read-modify-write loses increments, and an atomic increment does not', async () => {
  await expectBugAndFix('test/packages/visits.sim.js:visits', 'Lost increment');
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
  await expectBugAndFix('test/packages/.splitbrain/example/tickets.sim.js:tickets', 'Lost update');
});
