import { expect, test } from 'vitest';

import { postgres } from '../../src/services/servers/postgres/index.ts';
import { serviceWorld } from '../services/runtime/service-world.ts';
import { entry, project, readGolden, schema } from './postgres-sessions.ts';

const getName = (line: string): string => line.split(':')[0]!;

async function simulate(server: boolean, argv: string[] = []) {
  const { simulation, log } = serviceWorld({
    project,
    guard: false,
    servers: { db: postgres({ schema, server }) },
    services: { app: { entry, argv, env: { PGHOST: 'db', PGPORT: '5432' } } },
  });
  await simulation.runAsync({ untilUs: 60_000_000 });
  expect(simulation.failures).toEqual([]);
  const { unsupported, tolerated } = simulation.limits;
  return {
    hash: simulation.trace.hash(),
    lines: log.flatMap((line) => /^\S+ app (.*: .*)/.exec(line)?.[1] ?? []),
    limits: [...unsupported, ...tolerated].map(({ feature }) => feature),
  };
}

test('server: true agrees on every probe', async () => {
  expect(await simulate(true)).toMatchObject({ lines: readGolden(), limits: [] });
});

const NEEDS_SESSIONS = {
  'row lock timeout': 'concurrent sessions',
  'lock timeout in a handler': 'exception handlers',
  'deadlock in a handler': 'exception handlers',
  activity: 'pg_stat_activity',
  'temporary table': 'temporary tables',
  currval: 'currval',
};

test('PGlite agrees on the probes that one session can serve, deterministically', async () => {
  const lines = readGolden().filter((line) => !(getName(line) in NEEDS_SESSIONS));
  const first = await simulate(false, lines.map(getName));
  expect(first).toMatchObject({ lines, limits: [] });
  expect(await simulate(false, lines.map(getName))).toEqual(first);
});

test.each(Object.entries(NEEDS_SESSIONS))('PGlite names its limit: %s', async (name, feature) => {
  expect((await simulate(false, [name])).limits).toEqual([expect.stringContaining(feature)]);
});
