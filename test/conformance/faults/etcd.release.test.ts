import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';

import { beforeAll, describe, it } from 'vitest';

import { RETRY_AFTER_STALL } from '../mode.ts';
import { RealCluster } from './etcd-cluster.ts';
import { simulateCalls, simulateLock } from './etcd-simulated.ts';
import { findOutcome } from './outcomes.ts';
import {
  CALL_SITUATIONS,
  describeLock,
  LOCK_SITUATIONS,
  OBSERVED_S,
  PROBES,
  PROGRAM,
  type CallSituation,
  type LockSituation,
} from './etcd.ts';
import { expectAmongSeeds, recordOutcome } from './situations.ts';

type Run<Situation, Result> = (cluster: RealCluster, situation: Situation) => Promise<Result>;

const TIMEOUT_MS = 180_000;
const OPTIONS = { ...RETRY_AFTER_STALL, timeout: TIMEOUT_MS };

async function runCalls(cluster: RealCluster, { fault, role }: CallSituation): Promise<string[]> {
  const app = cluster.spawn(process.execPath, [PROGRAM], { ROLE: role, ETCD: cluster.urls.join() });
  const lines: string[] = [];
  for await (const line of createInterface({ input: app.stdout! })) {
    lines.push(line);
    if (line.startsWith('fault ')) cluster.inject(fault, Number(line.split(' ')[1]));
    if (line === 'heal') cluster.heal();
  }
  return lines;
}

async function runLock(cluster: RealCluster, situation: LockSituation): Promise<string> {
  const { fault, role, stream, ttlS } = situation;
  // Unlike etcdctl, clientv3 sends no gRPC pings by default.
  const flags = ['--keepalive-time=0s', 'lock', `--ttl=${ttlS}`, 'x'];
  const lock = (urls: readonly string[]) =>
    cluster.spawn(process.env['ETCDCTL'] ?? 'etcdctl', [`--endpoints=${urls.join()}`, ...flags]);
  const findStream = () => cluster.findMember(`grpc_server_started_total{grpc_method="${stream}"`);
  const { urls, links } = await cluster.openClientLinks();
  const holder = lock(urls);
  const [key] = await once(createInterface({ input: holder.stdout! }), 'line');
  const waiter = stream === 'Watch' ? lock(cluster.urls) : null;
  const member = await findStream();
  await cluster.moveLeader(role === 'leader' ? member : (member + 1) % 3);
  const rival = waiter ?? lock(cluster.urls.toSpliced(member, 1));
  let [told, acquired] = [Infinity, Infinity];
  holder.on('exit', () => (told = performance.now()));
  rival.stdout!.once('data', () => (acquired = performance.now()));
  await pause(5_000);
  if (fault === 'cut') for (const link of links) link.cut();
  else cluster.inject(fault, member);
  // The holder's own release might go to the faulty member.
  if (stream === 'Watch')
    await cluster.post((member + 1) % 3, 'kv/deleterange', { key: btoa(key) });
  await pause(OBSERVED_S * 1_000);
  return describeLock(stream, told, acquired);
}

async function withCluster<T>(run: (cluster: RealCluster) => Promise<T>): Promise<T> {
  const cluster = new RealCluster();
  try {
    await cluster.start();
    return await run(cluster);
  } finally {
    await cluster.stop();
  }
}

/** Runs the real side of all situations concurrently, before a simulation can delay their links. */
async function runAll<S, T>(situations: readonly S[], run: Run<S, T>, results: Map<S, T>) {
  await Promise.all(
    situations.map(async (one, index) => {
      // Only the start of a cluster needs much CPU time.
      await pause(index * 5_000);
      results.set(one, await withCluster((real) => run(real, one)));
    }),
  );
}

/** A retry runs the real side again. */
async function take<S, T>(situation: S, run: Run<S, T>, results: Map<S, T>): Promise<T> {
  const result = results.get(situation) ?? (await withCluster((real) => run(real, situation)));
  results.delete(situation);
  return result;
}

describe('calls', () => {
  const firstRuns = new Map<CallSituation, string[]>();
  beforeAll(() => runAll(CALL_SITUATIONS, runCalls, firstRuns), TIMEOUT_MS);

  it.each(CALL_SITUATIONS)('$name', OPTIONS, async (situation) => {
    const lines = await take(situation, runCalls, firstRuns);
    const simulate = simulateCalls(situation);
    for (const probe of PROBES)
      recordOutcome('etcd', `${situation.name}: ${probe}`, findOutcome(lines, probe));
    for (const probe of PROBES) {
      const runSeed = async (seed: number) => findOutcome(await simulate(seed), probe);
      await expectAmongSeeds([findOutcome(lines, probe)], runSeed, 20);
    }
  });
});

describe('locks', () => {
  const firstRuns = new Map<LockSituation, string>();
  beforeAll(() => runAll(LOCK_SITUATIONS, runLock, firstRuns), TIMEOUT_MS);

  it.each(LOCK_SITUATIONS)('$name', OPTIONS, async (situation) => {
    const outcome = await take(situation, runLock, firstRuns);
    recordOutcome('etcd', situation.name, outcome);
    await expectAmongSeeds([outcome], (seed) => simulateLock(situation, seed), 200);
  });
});
