import { expect, test } from 'vitest';

import { mysql } from '../../src/services/servers/mysql/index.ts';
import { serviceWorld } from '../services/runtime/service-world.ts';
import { entry, project, readGolden } from './mysql-races.ts';

async function simulate() {
  const { simulation, log } = serviceWorld({
    project,
    guard: false,
    profile: { latency: { kind: 'uniform', minUs: 1_000, maxUs: 5_000 } },
    servers: { db: mysql() },
    services: { app: { entry, argv: ['10'], env: { MYSQL_HOST: 'db', MYSQL_PORT: '3306' } } },
  });
  await simulation.runAsync({ untilUs: 60_000_000 });
  expect(simulation.failures).toEqual([]);
  return {
    hash: simulation.trace.hash(),
    lines: log.flatMap((line) => /^\S+ app (.*: .*)/.exec(line)?.[1] ?? []),
    notes: simulation.limits.notes.map(({ message }) => message),
  };
}

test('mysql() has the races and the results of a real server', async () => {
  const first = await simulate();
  expect(first.lines).toEqual(readGolden());
  expect(first.notes).toContainEqual(expect.stringContaining('1213'));
  expect(await simulate()).toEqual(first);
});
