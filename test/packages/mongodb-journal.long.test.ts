import { join } from 'node:path';

import { expect, test } from 'vitest';

import { mongodb } from '../../src/services/servers/mongodb/index.ts';
import { serviceWorld } from '../services/runtime/service-world.ts';

test('a write that follows a failed fsync and a restart survives a power loss', async () => {
  const project = import.meta.dirname;
  const { simulation, disks, log } = serviceWorld({
    project,
    guard: false,
    servers: { db: mongodb() },
    services: { app: { entry: join(project, 'programs/mongodb-journal.cjs') } },
  });
  const fault = { slowdown: 1, failSyncPpm: 1_000_000, stalled: false, effect: { count: 0 } };
  simulation.control(900_000, 'fsyncs fail', disks.addTrouble.bind(disks, 0, fault));
  simulation.control(2_000_000, 'fsyncs work', disks.removeTrouble.bind(disks, 0, fault));
  simulation.start(0, 3_000_000);
  simulation.control(40_000_000, 'power loss', () => disks.powerLoss(0));
  simulation.start(0, 41_000_000);
  await simulation.runAsync({ untilUs: 70_000_000 });
  expect(log.map((line) => line.split(' ').at(-1))).toEqual(['failed', 'second', 'first,second']);
});
