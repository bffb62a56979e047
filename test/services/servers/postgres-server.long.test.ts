import { join } from 'node:path';

import { expect, test } from 'vitest';

import { postgres } from '../../../src/services/servers/postgres/index.ts';
import { serviceWorld } from '../runtime/service-world.ts';

const project = join(import.meta.dirname, 'programs');
const schema = 'create table seat (id serial primary key, holder integer)';

interface RunOutput {
  readonly hash: string;
  /** The log lines without their time and node. */
  readonly lines: readonly string[];
}

/** Runs a program against the installed PostgreSQL server. */
async function run(program: string): Promise<RunOutput> {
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
    lines: log.map((line) => line.split(' ').slice(2).join(' ')),
  };
}

async function twice(program: string): Promise<readonly string[]> {
  const first = await run(program);
  expect(await run(program)).toEqual(first);
  return first.lines;
}

test("a real server uses the run's clock and seed", async () => {
  const [now, , ...others] = await twice('postgres-facts.cjs');
  expect(now).toMatch(/^2026-01-01 00:00:00/);
  expect(others.slice(0, 2)).toEqual(['1|7', '22012']);
});

test('concurrent transactions on a real server can lose updates', async () => {
  const lines = await twice('postgres-transactions.cjs');
  expect(lines.at(-1)).toBe('1');
});

test('transactions on a real server deadlock deterministically', async () => {
  const lines = await twice('postgres-locks.cjs');
  // The transaction that waits first also checks for a deadlock first.
  expect(lines.filter((line) => !line.includes('waits'))).toEqual(['a 40P01', 'b done']);
});
