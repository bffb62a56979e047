import { lockMisfit } from '../../kit/operation-values.ts';
import {
  lockFigureTable,
  lockFigures,
  lockMonitoring,
  resourceMessageTypes,
} from '../common/index.ts';
import { meaningsOf } from '../../kit/config/config-table.ts';
import { figuresOf, figureTable, type FigureRows } from '../../kit/figures.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { redisMessageTypes } from '../../../redis/index.ts';
import { bugs, classesFor } from './bugs.ts';
import { RedlockClient } from './client/client.ts';
import { configTable, type RedlockConfig } from './config.ts';
import { excuse } from './excuse.ts';
import { invariants } from './invariants.ts';
import { RedlockMonitor } from './monitor.ts';
import { parseConfig } from './parse-config.ts';
import { unfitKey } from './unfit-key.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** After these a server as installed has forgotten its locks, and gives them to others. Who chooses what it keeps gets them. */
const RESTARTS = [
  'kill-leader',
  'kill-one',
  'kill-minority',
  'power-loss-one',
  'power-loss-majority',
];

const FIGURES = {
  'orphan-life-max': [
    'us',
    'the longest time that a copy of a lock lay on a server when nobody wanted it',
  ],
  'late-expiry-max': ['us', 'the longest time that a server kept a lock beyond its time to live'],
  overtakes: ['count', 'how often a waiter that lived was passed by one that came later'],
  'dead-waiter-max': ['us', 'the longest time that a client which was gone stood in a queue'],
} as const satisfies FigureRows;

/** RedLock on independent Redis servers; the last server of the topology is the resource that the lock protects. */
export const redlock: ProtocolDefinition<RedlockConfig, RedlockMonitor> = {
  name: 'redlock',
  product: {
    says: 'locks on Redis: one server, one with replicas, RedLock on several; fair locks and notification as Redisson has them',
    lacks:
      'Redis Cluster and Sentinel; eviction by `lfu`; `maxmemory` counts keys and values alone',
  },
  parseConfig,
  clientConfigKeys: ['holds'],
  unfitKey,
  createMonitor: (servers, config, nameOf, report, nowUs) =>
    new RedlockMonitor(servers, config, nameOf, report, nowUs),
  recovery,
  excuse: (_monitor, property, faults) => excuse(property, faults),
  figures: (monitor) => [
    ...lockFigures(monitor.judge),
    ...figuresOf(FIGURES, {
      'orphan-life-max': monitor.orphanLifeUs(),
      'late-expiry-max': monitor.expiryWindow.lateUs,
      overtakes: monitor.fairOrder.overtakes,
      'dead-waiter-max': monitor.fairOrder.deadWaiterByUs(),
    }),
  ],
  figureTable: [...lockFigureTable, ...figureTable(FIGURES)],
  ...lockMonitoring,
  onNodeChange: (monitor, node, change) => {
    monitor.changed(node, change);
  },
  createServer({ env, config, servers, monitor, bug }) {
    const { redis, resource } = classesFor(bug);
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
  createClient(context) {
    const { lock, fairLock } = classesFor(context.bug ?? null);
    return new RedlockClient(context, context.config.fair ? fairLock : lock);
  },
  view,
  lane,
  invariants,
  bugs,
  model: 'counter',
  operations: ['increment', 'read'],
  unfitValue: lockMisfit,
  messageTypes: [...redisMessageTypes, ...resourceMessageTypes],
  marks: ['acquired', 'writing', 'released', 'expired', 'extension-failed', 'promoted', 'evicted'],
  configKeys: meaningsOf(configTable),
  configTable,
  hasIndependentServers: (config) => !config.failover,
  fatal: (config) => (config.persistenceChosen ? [] : RESTARTS),
  campaign: {
    variants: [],
    focuses: [],
    // A release that was lost keeps its lock from everybody until it expires.
    stallUs: ({ ttlUs, redis, retryDelayUs }: RedlockConfig) =>
      ttlUs + redis.activeExpiryUs + retryDelayUs,
    answersWithinUs: ({ nodeTimeoutUs }: RedlockConfig) => nodeTimeoutUs,
  },
};
