import { join } from 'node:path';

import { expect, test } from 'vitest';

import { mongodb } from '../../src/services/servers/mongodb/index.ts';
import { Primaries } from '../../src/sim/primaries/primaries.ts';
import { serviceWorld } from '../services/runtime/service-world.ts';

test('a change stream survives a partition, and omits a write that is rolled back', async () => {
  const project = import.meta.dirname;
  const members = ['db1', 'db2', 'db3'];
  const { simulation, network, log } = serviceWorld({
    project,
    guard: false,
    servers: Object.fromEntries(members.map((name) => [name, mongodb()])),
    services: { app: { entry: join(project, 'programs/mongodb-stream.cjs') } },
  });
  Primaries.of(simulation).clusters = [{ name: 'db', server: 'mongodb', members, sentinels: [] }];
  const effect = { count: 0 };
  const links = [
    [0, 1],
    [1, 0],
    [0, 2],
    [2, 0],
  ] as const;
  simulation.control(2_000_000, 'partition', () => {
    for (const [from, to] of links) network.cut(from, to, effect);
  });
  simulation.control(25_000_000, 'heal', () => {
    for (const [from, to] of links) network.uncut(from, to, effect);
  });
  await simulation.runAsync({ untilUs: 60_000_000 });
  const lines = log.map((line) => line.split(' ')).filter(([, node]) => node === 'app');
  expect(lines.map((words) => words.slice(2).join(' '))).toEqual([
    'event before',
    'event after',
    'stored after,before',
  ]);
});
