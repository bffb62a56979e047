import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, test } from 'vitest';

import { mongodb } from '../../../src/services/servers/mongodb/index.ts';
import { serviceWorld } from '../../services/runtime/service-world.ts';
import { getRecordingPath, GROUPS, MAIN } from './probe-groups.ts';

/** These take most of a minute in a simulation. The release check runs them on a real server. */
const LARGE_PROBES = [
  'a batch holds at most 16 MB',
  'documents above 16 MB',
  'a batch of 100,001 writes',
];

test.each(GROUPS)('the %s probes differ from MongoDB only as listed', async (group) => {
  const { simulation, log } = serviceWorld({
    project: join(import.meta.dirname, 'probes'),
    readable: [join(import.meta.dirname, '../node_modules')],
    guard: false,
    servers: { db: mongodb() },
    services: {
      app: {
        entry: MAIN,
        env: { PROBES: group, OMITTED: JSON.stringify(LARGE_PROBES), MONGODB_URL: 'mongodb://db' },
      },
    },
  });
  await simulation.runAsync({ untilUs: 120_000_000 });
  const lines = log.map((line) => line.split(' ').slice(2).join(' '));
  const real = readFileSync(getRecordingPath(group), 'utf8')
    .trimEnd()
    .split('\n')
    .filter((line) => !LARGE_PROBES.includes(line.split(' => ')[0]!));
  expect(lines.at(-1), lines.slice(-12).join('\n')).toBe('done');
  const others = lines.filter((line, at) => line !== real[at]);
  const rejected = others.filter((line) => line.includes('rejected: '));
  const different = others.filter((line) => !rejected.includes(line));
  expect({ agreeing: lines.length - others.length - 1, rejected, different }).toMatchSnapshot();
});
