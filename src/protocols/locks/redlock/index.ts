// Overview: Distributed locks on Redis: RedLock on independent servers, a single server, a primary
// with failover, and Redisson's fair lock. The client in `client/` separates the steps (redlock.ts)
// from the decision rules (rules.ts), which the planted bugs in `bugs/` override one at a time. The
// monitor (monitor.ts) observes the servers in true time and checks every grant against what a
// majority stores.

import { countLeaseExpirations, countFinalReads, wait } from '../../kit/waits.ts';
import { excuseWith } from '../../kit/exemption.ts';
import {
  createGoals,
  endLocks,
  enterLockPhase,
  findUntriedTiming,
  getLockTimeline,
  hasLockQuorum,
  listLockDelayBounds,
  listSkipped,
  LOCK_METRICS,
  lockWorkload,
  measureLocks,
  resourceMessageTypes,
  sectionWaits,
} from '../common/index.ts';
import { listRisks } from './risks.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type { ProtocolDefinition, RecoveryContext, Wait } from '../../kit/protocol.ts';
import { redisMessageTypes } from '../../../redis/index.ts';
import { selectFaults } from '../../../sim/index.ts';
import { bugs, findObstacle } from './bugs.ts';
import { RedlockClient } from './client/client.ts';
import { campaign } from './campaign.ts';
import { configTable, type RedlockConfig } from './config.ts';
import { exerciseFeatures, listUnexercised } from './features.ts';
import { GOALS } from './goals.ts';
import { idleState } from './idle-state.ts';
import { invariants } from './invariants.ts';
import { RedlockMonitor } from './monitor.ts';
import { resolveConfig, validateLockKey } from './parse-config.ts';
import { lane, view } from './view.ts';
import { CORRECT } from './classes.ts';
import { markTexts } from './mark-texts.ts';

/** Concurrent attempts may split the votes. The clients then retry after different delays. */
const ATTEMPTS = 3;

/** A server forgets its locks and its token counters, unless it detects the loss and stays down. */
const SILENT_DATA_LOSS = selectFaults(['loses-synced-data']).filter(
  (kind) => kind !== 'disk-damage',
);

const METRICS = {
  ...LOCK_METRICS,
  'orphan-life-max': {
    unit: 'us',
    description:
      'longest time that a lock key stayed on a server after its client had released it, given up or crashed',
  },
  'late-expiry-max': {
    unit: 'us',
    description: 'longest time that a server stored a lock after its TTL expired',
  },
  overtakes: {
    unit: 'count',
    description: 'times that a live waiter was overtaken by a later one',
  },
  'dead-waiter-max': {
    unit: 'us',
    description: 'longest time that a departed client stayed in a queue',
  },
} as const;

/**
 * RedLock on independent Redis servers. The last server of the topology is the protected resource.
 */
export const redlock: ProtocolDefinition<RedlockConfig, RedlockMonitor> = defineProtocol({
  name: 'redlock',
  config: { options: configTable, resolve: resolveConfig, clientKeys: ['holds'] },
  monitor: {
    create: (context) => new RedlockMonitor(context),
    onNodeChange: (monitor, node, change) => {
      monitor.changed(node, change);
    },
    observe: (monitor, run) => monitor.observe(run),
    onPhase: enterLockPhase,
    onEnd: endLocks,
  },
  nodes: {
    classes: CORRECT,
    createServer({ env, config, servers, monitor }, { redis, resource }) {
      if (env.id === servers.at(-1))
        return new resource(env, config.resourceChecks, monitor?.checker ?? null);
      monitor?.saves.started(env);
      monitor?.expiryWindow.started(env.id, () => env.monotonicUs());
      monitor?.assumptions.registerClock(env.id, () =>
        config.serverClock === 'wall' ? env.wallUs() : env.monotonicUs(),
      );
      const replication = config.failover
        ? {
            pair: [servers[0]!, servers[1]!] as const,
            delayUs: config.replicationDelayUs,
            failoverAfterUs: config.failoverAfterUs,
          }
        : null;
      return new redis(env, { replication, ...config.redis }, monitor);
    },
    createClient: (context, { lock, fairLock }) =>
      new RedlockClient(context, context.config.fair ? fairLock : lock),
    messageTypes: [...redisMessageTypes, ...resourceMessageTypes],
    marks: [
      'acquired',
      'writing',
      'released',
      'rolled-back',
      'expired',
      'extension-failed',
      'promoted',
      'evicted',
      'restarted',
    ],
  },
  workload: { ...lockWorkload, validateKey: validateLockKey },
  checks: {
    model: 'counter',
    invariants,
    findUntriedTiming,
    listRisks,
    findExemption: excuseWith((monitor, _property, { missedBound, violation }) =>
      missedBound === undefined
        ? (violation?.exemption ?? null)
        : monitor.explainLiveness(missedBound),
    ),
    listSkipped: (config, monitor) => [...listSkipped(config), ...listUnexercised(config, monitor)],
    listDelayBounds: (config) =>
      listLockDelayBounds(config, { setting: 'ttl', maxUs: config.ttlUs }),
  },
  liveness: {
    describeWait: (monitor, client) => monitor.describeWait(client),
    recovery,
    exerciseFeatures,
    idleState,
    quorumCore: {
      // The first server has the only token counter of `single-node-incr`.
      suffices: ({ fence }, servers, core) =>
        hasLockQuorum(servers, core) &&
        (fence !== 'single-node-incr' || core.includes(servers[0]!)),
      excuse: explainNeedForSpares,
    },
  },
  metrics: {
    definitions: METRICS,
    measure: (monitor) => ({
      ...measureLocks(monitor),
      'orphan-life-max': monitor.orphanLifeUs(),
      'late-expiry-max': monitor.expiryWindow.lateUs,
      overtakes: monitor.fairOrder.overtakes,
      'dead-waiter-max': monitor.fairOrder.maxDeadWaiterUs(),
    }),
  },
  bugs: { planted: bugs, findObstacle },
  report: {
    product: {
      description:
        "locks on Redis: a single server, a primary with a replica, and RedLock; Redisson's fair lock and release notifications",
      lacks: 'Redis Cluster, Sentinel and `lfu` eviction; `maxmemory` counts only keys and values',
    },
    view,
    createLaneReader: lane,
    markTexts,
    lockTimeline: getLockTimeline,
  },
  search: {
    campaign,
    goals: createGoals<keyof typeof GOALS, RedlockMonitor>(GOALS),
    fatalFaults: () => SILENT_DATA_LOSS,
    hasIndependentServers: (config) => !config.failover,
  },
});

/** Returns why a bare majority may never grant a lock under this configuration, or null. */
function explainNeedForSpares({
  retryDelayUs,
  nodeTimeoutUs,
  redis,
}: RedlockConfig): string | null {
  // The delay must exceed the time for which an attempt keeps its votes (RD, "Retry on failure").
  if (retryDelayUs < nodeTimeoutUs)
    return 'contenders that retry sooner than a dead server times out (retryDelay < nodeTimeout) can split the votes forever';
  if (redis.neighbour !== null && redis.memory.maxBytes > 0)
    return 'another application (neighbourWrites) may fill the memory of the remaining servers in turn';
  return null;
}

/**
 * Recovery waits for the locks of crashed clients to expire, and for the restart delay of the
 * servers.
 */
function recovery(config: RedlockConfig, context: RecoveryContext): readonly Wait[] {
  const { redis, failover, fair, contact, nodes } = config;
  const locks = countLeaseExpirations(context, 2, config.nodeTimeoutUs);
  const attempts = ATTEMPTS * countFinalReads(context);
  return [
    wait('ttl', config.ttlUs, locks),
    // Each final read and each current holder keeps the lock for this long, and the last client
    // waits for all of them.
    wait('lockAtLeast', config.lockAtLeastUs, countFinalReads(context) + context.clients.length),
    wait('activeExpiry', redis.activeExpiryUs, locks),
    wait('restartDelay', redis.restartDelayUs),
    wait('failoverAfter', failover ? config.failoverAfterUs : 0, 2),
    wait('fairWait', fair ? config.fairWaitUs : 0, context.clients.length * locks),
    wait('retryDelay', config.retryDelayUs + config.retryJitterUs, attempts),
    wait(
      'nodeTimeout',
      config.nodeTimeoutUs,
      contact === 'sequential' ? attempts * nodes : attempts,
    ),
    ...sectionWaits(config, context),
  ];
}
