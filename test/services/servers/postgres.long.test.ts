import { join } from 'node:path';

import { expect, test } from 'vitest';

import { postgres } from '../../../src/services/servers/postgres/index.ts';
import { matchMessage } from '../../message.ts';
import { serviceWorld, type ServiceWorld } from '../runtime/service-world.ts';

const project = join(import.meta.dirname, 'programs');
const schema = 'create table seat (id serial primary key, holder integer)';

function worldWith(program: string, seed = 'a'): ServiceWorld {
  return serviceWorld({
    project,
    seed,
    guard: false,
    servers: { db: postgres({ schema }) },
    services: { app: { entry: join(project, program) } },
  });
}

/** Returns the log lines without their time and node. */
const linesOf = (log: readonly string[]): string[] =>
  log.map((line) => line.split(' ').slice(2).join(' '));

test("PGlite uses the run's clock and seed, regardless of earlier runs", async () => {
  const runs: { hash: string; words: string[] }[] = [];
  for (const seed of ['a', 'b', 'a']) {
    const { simulation, log } = worldWith('postgres-facts.cjs', seed);
    await simulation.runAsync({ untilUs: 5_000_000 });
    expect(simulation.failures).toEqual([]);
    expect(Number(log.at(-1)!.split(' ')[0])).toBeGreaterThan(2_000);
    runs.push({ hash: simulation.trace.hash(), words: linesOf(log) });
  }
  const [first, other, again] = runs;
  expect(first!.words[0]).toMatch(/^2026-01-01 00:00:00/);
  expect(first!.words.slice(2, 4)).toEqual(['1|7', '22012']);
  expect(other!.words[1]).not.toBe(first!.words[1]);
  expect(again).toEqual(first);
});

test('only committed data survives a crash', async () => {
  const { simulation, hosts, log } = worldWith('postgres-crash.cjs');
  simulation.control(500_000, 'kill', () => {
    hosts[0]!.crash('process-kill');
  });
  simulation.start(0, 600_000);
  await simulation.runAsync({ untilUs: 5_000_000 });
  expect(linesOf(log)).toEqual(['closed', '1']);
});

test('transactions wait for each other, and the wait is logged', async () => {
  const { simulation, log } = worldWith('postgres-transactions.cjs');
  await simulation.runAsync({ untilUs: 5_000_000 });
  const lines = linesOf(log);
  expect(lines.filter((line) => /^. done$/.test(line))).toHaveLength(3);
  expect(lines.at(-1)).toBe('3');
  expect(lines).toContainEqual(matchMessage(/app .* app/, 'transaction'));
});

test('logins fail while the server recovers from a crash', async () => {
  const { simulation, hosts, log } = worldWith('postgres-restart.cjs');
  simulation.control(100_000, 'kill', () => {
    hosts[0]!.crash('process-kill');
  });
  simulation.start(0, 150_000);
  await simulation.runAsync({ untilUs: 1_000_000 });
  const lines = linesOf(log);
  expect(lines.filter((line, i) => line !== lines[i - 1])).toEqual(['ready', '57P03', 'ready']);
});
