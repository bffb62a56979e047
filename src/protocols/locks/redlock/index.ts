import {
  endLocks,
  getLockTimeline,
  listSkipped,
  LOCK_METRICS,
  lockWorkload,
  measureLocks,
  resourceMessageTypes,
} from '../common/index.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { redisMessageTypes } from '../../../redis/index.ts';
import { bugs } from './bugs.ts';
import { RedlockClient } from './client/client.ts';
import { configTable, type RedlockConfig } from './config.ts';
import { excuse, invariants } from './invariants.ts';
import { RedlockMonitor } from './monitor.ts';
import { resolveConfig, unfitKey } from './parse-config.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';
import { CORRECT } from './classes.ts';

/** After these a server as installed has forgotten its locks, and gives them to others. Who chooses what it keeps gets them. */
const RESTARTS = [
  'kill-leader',
  'kill-one',
  'kill-minority',
  'power-loss-one',
  'power-loss-majority',
];

const METRICS = {
  ...LOCK_METRICS,
  'orphan-life-max': {
    unit: 'us',
    description: 'the longest time that a copy of a lock lay on a server when nobody wanted it',
  },
  'late-expiry-max': {
    unit: 'us',
    description: 'the longest time that a server kept a lock beyond its time to live',
  },
  overtakes: {
    unit: 'count',
    description: 'how often a waiter that lived was passed by one that came later',
  },
  'dead-waiter-max': {
    unit: 'us',
    description: 'the longest time that a client which was gone stood in a queue',
  },
} as const;

/** RedLock on independent Redis servers; the last server of the topology is the resource that the lock protects. */
export const redlock: ProtocolDefinition<RedlockConfig, RedlockMonitor> = defineProtocol({
  name: 'redlock',
  config: { options: configTable, resolve: resolveConfig, clientKeys: ['holds'] },
  monitor: {
    create: ({ servers, config, nameOf, report, nowUs }) =>
      new RedlockMonitor(servers, config, nameOf, report, nowUs),
    onNodeChange: (monitor, node, change) => {
      monitor.changed(node, change);
    },
    onEnd: endLocks,
  },
  nodes: {
    classes: CORRECT,
    createServer({ env, config, servers, monitor }, { redis, resource }) {
      if (env.id === servers.at(-1))
        return new resource(env, config.resourceChecks, monitor?.judge ?? null);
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
      'expired',
      'extension-failed',
      'promoted',
      'evicted',
    ],
  },
  workload: { ...lockWorkload, validateKey: unfitKey },
  checks: {
    model: 'counter',
    invariants,
    findExemption: (_monitor, property, faults) => excuse(property, faults),
    listSkipped,
  },
  liveness: { recovery },
  metrics: {
    definitions: METRICS,
    measure: (monitor) => ({
      ...measureLocks(monitor),
      'orphan-life-max': monitor.orphanLifeUs(),
      'late-expiry-max': monitor.expiryWindow.lateUs,
      overtakes: monitor.fairOrder.overtakes,
      'dead-waiter-max': monitor.fairOrder.deadWaiterByUs(),
    }),
  },
  bugs: { planted: bugs },
  report: {
    product: {
      says: 'locks on Redis: one server, one with replicas, RedLock on several; fair locks and notification as Redisson has them',
      lacks:
        'Redis Cluster and Sentinel; eviction by `lfu`; `maxmemory` counts keys and values alone',
    },
    view,
    createLaneReader: lane,
    lockTimeline: getLockTimeline,
  },
  search: {
    campaign: {
      variants: [],
      focuses: [],
      // A release that was lost keeps its lock from everybody until it expires.
      stallUs: ({ ttlUs, redis, retryDelayUs }: RedlockConfig) =>
        ttlUs + redis.activeExpiryUs + retryDelayUs,
      answersWithinUs: ({ nodeTimeoutUs }: RedlockConfig) => nodeTimeoutUs,
    },
    fatalFaults: (config) => (config.persistenceChosen ? [] : RESTARTS),
    hasIndependentServers: (config) => !config.failover,
  },
});
