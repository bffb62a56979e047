import { join } from 'node:path';
import { expect } from 'vitest';

import { RandomStream } from '../../../src/sim/engine/random.ts';
import { redisClusterWorld } from '../../services/servers/redis-cluster-world.ts';
import { generateCommands } from './redis-wire-commands.ts';
import { redis } from '../../../src/api/services.ts';
import { runFaults } from '../../services/faults/service-faults.ts';

/** It has the commands of the default `SEED`. */
export const CLUSTER_RECORDING = 'redis-7.0.15-cluster';
export const SLOT_RECORDING = 'redis-7.0.15-slot-move';

const project = join(import.meta.dirname, '..');
export const entry = join(project, 'programs/redis-cluster.cjs');
export const slotProgram = join(project, 'programs/redis-slot-move.cjs');
const RANDOM_COMMANDS = 1_500;
/** These would change the state of the connection, or how the client reads replies. */
const STATEFUL = /^(?:MULTI|EXEC|DISCARD|SELECT|HELLO|RESET|QUIT|[PS]?(?:UN)?SUBSCRIBE)$/i;

export const COMMANDS = JSON.stringify(
  generateCommands(
    new RandomStream(process.env['SEED'] ?? '1', 'commands'),
    RANDOM_COMMANDS,
  ).filter(([name]) => !STATEFUL.test(name!)),
);

export async function runOnSimulatedCluster(): Promise<readonly string[]> {
  const NODES = [1, 2, 3, 4, 5, 6].map((number) => `10.0.0.${number}:6379`).join(',');
  const { simulation, hosts, lines } = redisClusterWorld({}, project, {
    entry,
    env: { NODES, COMMANDS },
  });
  while (!lines().includes('done') && simulation.nowUs < 60_000_000) {
    await simulation.runAsync({ untilUs: simulation.nowUs + 100_000 });
    for (const host of hosts)
      if (host.status === 'up' && lines().includes(`kill ${host.id}`)) host.crash('process-kill');
  }
  expect(simulation.failures).toEqual([]);
  return lines();
}

export async function moveSimulatedSlot(): Promise<readonly string[]> {
  const { log } = await runFaults(
    [{ kind: 'move-slot', target: 'cache', at: '500ms', for: '1500ms' }],
    {
      services: {
        cache: redis({ cluster: 3 }),
        app: { entry: slotProgram, env: { NODES: '10.0.0.1:6379' } },
      },
      duration: '5s',
    },
  );
  return log('app');
}
