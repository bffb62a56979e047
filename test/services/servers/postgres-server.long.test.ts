import { join } from 'node:path';

import { expect, test } from 'vitest';

import { postgres } from '../../../src/services/servers/postgres/index.ts';
import { serviceWorld } from '../runtime/service-world.ts';

const project = join(import.meta.dirname, 'programs');
const schema = 'create table seat (id serial primary key, holder integer)';

interface Told {
  readonly hash: string;
  /** Without their times and nodes. */
  readonly words: readonly string[];
}

/** With the PostgreSQL server that is installed. */
async function run(program: string): Promise<Told> {
  const { simulation, log } = serviceWorld({
    project,
    guard: false,
    servers: { db: postgres({ schema, server: true }) },
    services: { app: { entry: join(project, program) } },
  });
  await simulation.runAsync({ untilUs: 5_000_000 });
  expect(simulation.failures).toEqual([]);
  return {
    hash: simulation.trace.hash(),
    words: log.map((line) => line.split(' ').slice(2).join(' ')),
  };
}

async function twice(program: string): Promise<readonly string[]> {
  const first = await run(program);
  expect(await run(program)).toEqual(first);
  return first.words;
}

test('time and chance in a real server are those of the run', async () => {
  const [now, , ...others] = await twice('postgres-facts.cjs');
  expect(now).toMatch(/^2026-01-01 00:00:00/);
  expect(others.slice(0, 2)).toEqual(['1|7', '22012']);
});

test('transactions in a real server lose what another has written meanwhile', async () => {
  const words = await twice('postgres-transactions.cjs');
  expect(words.at(-1)).toBe('1');
});

test('transactions in a real server end in a deadlock, always the same one', async () => {
  const words = await twice('postgres-locks.cjs');
  expect(new Set(words)).toEqual(new Set(['a done', 'b 40P01']));
});
