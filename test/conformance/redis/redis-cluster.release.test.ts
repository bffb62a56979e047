import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from 'vitest';

import { getInitialSlots } from '../../../src/services/servers/redis/cluster/hash-slots.ts';
import { RETRY_AFTER_STALL } from '../mode.ts';
import { findFreePorts } from '../free-ports.ts';
import { until } from '../replication/until.ts';
import { RealRedis } from './real-redis.ts';
import { updateRecording } from '../recordings.ts';
import {
  CLUSTER_RECORDING,
  COMMANDS,
  entry,
  moveSimulatedSlot,
  runOnSimulatedCluster,
  SLOT_RECORDING,
  slotProgram,
} from './simulated-cluster.ts';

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

test(
  'a client sees the same of a real and a simulated Redis Cluster',
  { ...RETRY_AFTER_STALL, timeout: 120_000 },
  async () => {
    const real = await runOnRealCluster();
    expect(real.at(-1)).toBe('done');
    updateRecording(CLUSTER_RECORDING, [real]);
    expect(await runOnSimulatedCluster()).toEqual(real);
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
  { ...RETRY_AFTER_STALL, timeout: 120_000 },
  async () => {
    const real = await moveRealSlot();
    updateRecording(SLOT_RECORDING, [real]);
    expect(await moveSimulatedSlot()).toEqual(real);
  },
);
