import { join } from 'node:path';

import { expect, test } from 'vitest';

import { postgres } from '../../src/services/servers/postgres/index.ts';
import { serviceWorld } from '../services/runtime/service-world.ts';
import { NAMES, PROBES, project, readGolden, type Probe } from './postgres-races.ts';

async function simulate(name: Probe, server = true) {
  const [program, argv] = PROBES[name];
  const entry = join(project, 'programs', program);
  const { simulation, log } = serviceWorld({
    project,
    guard: false,
    profile: { latency: { kind: 'uniform', minUs: 1_000, maxUs: 5_000 } },
    servers: { db: postgres({ server }) },
    services: { app: { entry, argv: [...argv], env: { PGHOST: 'db', PGPORT: '5432' } } },
  });
  await simulation.runAsync({ untilUs: 60_000_000 });
  expect(simulation.failures).toEqual([]);
  return {
    hash: simulation.trace.hash(),
    lines: log.flatMap((line) => /^\S+ app (.*: .*)/.exec(line)?.[1] ?? []),
    notes: simulation.limits.notes.map(({ kind }) => kind),
  };
}

test.each(NAMES)('server: true has the %s of a real server', async (name) => {
  const first = await simulate(name);
  expect(first).toMatchObject({ lines: readGolden(name), notes: [] });
  if (name === 'races') expect(await simulate(name)).toEqual(first);
});

test('PGlite ignores the messages that a real server ignores', async () => {
  // It accepts a COPY's rows before it runs the statement, so the order of these messages differs.
  const isComparable = (line: string): boolean => !/^(?:extended|COPY that)/.test(line);
  const { lines, notes } = await simulate('copies', false);
  expect(lines.filter(isComparable)).toEqual(readGolden('copies').filter(isComparable));
  expect(notes).toEqual([]);
});
