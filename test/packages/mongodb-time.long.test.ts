import { join } from 'node:path';

import { expect, test } from 'vitest';

import { mongodb } from '../../src/services/servers/mongodb/index.ts';
import { serviceWorld } from '../services/runtime/service-world.ts';

test('Mongoose sees change events, timeouts in simulated time, and unordered groups', async () => {
  const project = import.meta.dirname;
  const entry = join(project, 'programs/mongodb-time.cjs');
  const { simulation, log } = serviceWorld({
    project,
    guard: false,
    servers: { db: mongodb() },
    services: { app: { entry, env: { MONGODB_URL: 'mongodb://db/test' } } },
  });
  await simulation.runAsync({ untilUs: 4_000_000_000 });
  expect(log.map((line) => line.split(' ').slice(2).join(' '))).toEqual([
    'insert',
    'insert',
    'commit 251',
    'before expiry 2',
    'after expiry 1',
    'shuffled true',
    'cursor 0',
    'cursor 1',
    'cursor 43',
  ]);
});
