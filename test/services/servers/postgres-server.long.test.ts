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
async function run(program: string, restartUs?: number): Promise<RunOutput> {
  const { simulation, hosts, log } = serviceWorld({
    project,
    guard: false,
    servers: { db: postgres({ schema, server: true }) },
    services: { app: { entry: join(project, program) } },
  });
  if (restartUs !== undefined) {
    simulation.control(restartUs, 'kill', () => {
      hosts[0]!.crash('process-kill');
    });
    simulation.start(0, restartUs + 1_000);
  }
  await simulation.runAsync({ untilUs: 5_000_000 });
  expect(simulation.failures).toEqual([]);
  return {
    hash: simulation.trace.hash(),
    lines: log.map((line) => line.split(' ').slice(2).join(' ')),
  };
}

async function twice(program: string, restartUs?: number): Promise<readonly string[]> {
  const first = await run(program, restartUs);
  expect(await run(program, restartUs)).toEqual(first);
  return first.lines;
}

test("a real server uses the run's clock and seed", async () => {
  const [now, , ...others] = await twice('postgres-facts.cjs');
  expect(now).toMatch(/^2026-01-01 00:00:00/);
  expect(others.slice(0, 2)).toEqual(['1|7', '22012']);
});

test('the random UUIDs of extensions follow the seed, and do not repeat after a restart', async () => {
  const uuids = (await twice('postgres-uuids.cjs', 1_000_000)).join().match(/[\da-f-]{36}/g);
  expect(new Set(uuids).size).toBe(4);
});

test('transactions on a real server deadlock deterministically', async () => {
  const lines = await twice('postgres-locks.cjs');
  // The transaction that waits first also checks for a deadlock first.
  expect(lines.filter((line) => !line.includes('waits'))).toEqual(['a 40P01', 'b done']);
});
