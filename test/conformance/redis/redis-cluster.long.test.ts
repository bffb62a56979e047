import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from 'vitest';

import { getInitialSlots } from '../../../src/services/servers/redis/cluster/hash-slots.ts';
import { RandomStream } from '../../../src/sim/engine/random.ts';
import { redisClusterWorld } from '../../services/servers/redis-cluster-world.ts';
import { REAL_SERVER_WITH_EXPIRY } from '../mode.ts';
import { findFreePorts } from '../free-ports.ts';
import { until } from '../replication/until.ts';
import { RealRedis } from './real-redis.ts';
import { generateCommands } from './redis-wire-commands.ts';
import { redis } from '../../../src/api/services.ts';
import { runFaults } from '../../sim/faults/service-faults.ts';

const project = join(import.meta.dirname, '..');
const entry = join(project, 'programs/redis-cluster.cjs');
const slotProgram = join(project, 'programs/redis-slot-move.cjs');
const RANDOM_COMMANDS = 1_500;
/** These would change the state of the connection, or how the client reads replies. */
const STATEFUL = /^(?:MULTI|EXEC|DISCARD|SELECT|HELLO|RESET|QUIT|[PS]?(?:UN)?SUBSCRIBE)$/i;

const COMMANDS = JSON.stringify(
  generateCommands(
    new RandomStream(process.env['SEED'] ?? '1', 'commands'),
    RANDOM_COMMANDS,
  ).filter(([name]) => !STATEFUL.test(name!)),
);

async function startRealCluster(): Promise<readonly RealRedis[]> {
  const ports = await findFreePorts(12);
  const nodes = ports.slice(0, 6).map((port, at) => {
    const options = `--cluster-enabled yes --cluster-port ${ports[at + 6]} --repl-diskless-sync-delay 0 --cluster-node-timeout 2000 --repl-ping-replica-period 1`;
    return new RealRedis(port, ...options.split(' '));
  });
  onTestFinished(async () => {
    await Promise.all(nodes.map((node) => node.stop()));
  });
  await Promise.all(nodes.map((node) => node.start()));
  const send = async (at: number, line: string): Promise<string> =>
    JSON.stringify(await nodes[at]!.send(line.split(' ')));
  for (const at of nodes.keys()) {
    await send(at, `CLUSTER SET-CONFIG-EPOCH ${at + 1}`);
    if (at < 3) await send(at, `CLUSTER ADDSLOTSRANGE ${getInitialSlots(at, 3).join(' ')}`);
    for (let other = 0; other < at; other += 1)
      await send(at, `CLUSTER MEET 127.0.0.1 ${ports[other]} ${ports[other + 6]}`);
  }
  for (const at of [3, 4, 5]) {
    const master = (await nodes[at - 3]!.send(['CLUSTER', 'MYID'])) as string;
    await until(
      'it replicates',
      async () => (await send(at, `CLUSTER REPLICATE ${master}`)) === '"OK"',
    );
    await until('it is in sync', async () => (await send(at, 'ROLE')).includes('"connected"'));
  }
  for (const at of nodes.keys()) {
    await until('it is up', async () => (await send(at, 'CLUSTER INFO')).includes('state:ok'));
    await until(
      'it knows all',
      async () => (await send(at, 'CLUSTER NODES')).split('slave').length === 4,
    );
  }
  return nodes;
}

async function runOnRealCluster(): Promise<readonly string[]> {
  const nodes = await startRealCluster();
  const NODES = nodes.map(({ port }) => `127.0.0.1:${port}`).join(',');
  const child = spawn(process.execPath, [entry], {
    env: { NODES, COMMANDS },
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: 60_000,
  });
  const lines: string[] = [];
  for await (const line of createInterface(child.stdout)) {
    lines.push(line);
    if (line.startsWith('kill ')) await nodes[Number(line.slice(5))]!.kill();
  }
  return lines;
}

async function runOnSimulatedCluster(): Promise<readonly string[]> {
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

test(
  'a client sees the same of a real and a simulated Redis Cluster',
  { ...REAL_SERVER_WITH_EXPIRY, timeout: 120_000 },
  async () => {
    const simulated = await runOnSimulatedCluster();
    expect(simulated).toEqual(await runOnRealCluster());
    expect(simulated.at(-1)).toBe('done');
  },
);

/** Takes the steps of `redis-cli --cluster reshard`. */
async function moveRealSlot(): Promise<readonly string[]> {
  const [source, target] = (await startRealCluster()) as [RealRedis, RealRedis];
  const setSlot = async (node: RealRedis, state: string, other: RealRedis) =>
    node.send([
      'CLUSTER',
      'SETSLOT',
      '3300',
      state,
      (await other.send(['CLUSTER', 'MYID'])) as string,
    ]);
  const migrate = (key: string) =>
    source.send(['MIGRATE', '127.0.0.1', String(target.port), key, '0', '60000']);
  const child = spawn(process.execPath, [slotProgram], {
    env: { NODES: `127.0.0.1:${source.port}` },
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: 60_000,
  });
  const lines: string[] = [];
  for await (const line of createInterface(child.stdout)) {
    lines.push(line);
    if (line === 'ready') {
      await setSlot(target, 'IMPORTING', source);
      await setSlot(source, 'MIGRATING', target);
      await migrate('{b}1');
    } else if (line === 'split') {
      await migrate('{b}2');
      for (const node of [target, source]) await setSlot(node, 'NODE', target);
    }
  }
  return lines;
}

test(
  'a move-slot fault looks like a real resharding',
  { ...REAL_SERVER_WITH_EXPIRY, timeout: 120_000 },
  async () => {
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
    expect(log('app')).toEqual(await moveRealSlot());
    expect(log('app').join()).toMatch(/ASK.*TRYAGAIN.*sunsubscribe.*MOVED/);
  },
);
