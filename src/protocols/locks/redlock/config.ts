import {
  choice,
  count,
  delay,
  duration,
  flag,
  namesByName,
  period,
  computedDefault,
} from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { checkRows, workerRows } from '../common/index.ts';
import type { RedisOptions } from '../../../redis/index.ts';
import { serverRows } from './server-rows.ts';

export const configTable = {
  ttl: period('10s', 'Time to live (TTL) of a lock.'),
  lockAtLeast: duration(
    '0s',
    'Minimum time for which a lock stays set after the attempt began, even if it is released earlier.',
  ),
  nodeTimeout: delay('50ms', 'Timeout for the response of one Redis server.', {
    why: 'with a node timeout of 0, every node times out before it responds',
  }),
  contact: choice(
    ['multiplexed', 'sequential'],
    'Whether a client contacts the Redis servers in parallel or one after another.',
  ),
  driftPpm: count(
    10_000,
    'Assumed maximum clock drift during the TTL, in parts per million (10000 is 1%).',
    [0, 500_000],
  ),
  driftConst: duration('2ms', 'Constant part of the drift margin.'),
  retryCount: count(10, 'Number of retries after the first attempt; -1 retries forever.', [-1]),
  retryDelay: duration('200ms', 'Mean delay between attempts.'),
  retryJitter: duration(
    '100ms',
    'Maximum random deviation from retryDelay; must not exceed retryDelay.',
  ),
  alsoLocks: namesByName(
    'Additional keys to lock together with a key, atomically on each server.',
    '{ x: [y, z] }',
  ),
  wait: choice(
    ['poll', 'notify'],
    "Whether a contender polls after each retry delay, or waits for a release notification or the lock's expiry.",
  ),
  newsWithin: period(
    computedDefault('until the lock expires', () => Infinity),
    'Time without a notification after which a contender resubscribes and retries.',
    { example: '2s', needs: 'wait: notify' },
  ),
  extend: choice(
    ['none', 'auto', 'watchdog'],
    'Lock renewal: none, shortly before expiry up to maxExtensions times, or every third of the TTL.',
  ),
  extendThreshold: duration('500ms', 'Remaining validity at which a lock is extended.', {
    needs: 'extend: auto',
  }),
  maxExtensions: count(10, 'Maximum number of extensions of a lock.', [0], {
    needs: 'extend: auto',
  }),
  onLoss: choice(
    ['finish', 'abort'],
    'Whether a holder that loses its lock continues until its next check or aborts immediately.',
  ),
  lossCheckInterval: period(
    computedDefault('none: the holder is notified immediately', () => null),
    'Interval at which a holder checks whether it has lost its lock; until then it believes that it holds it.',
    { example: '2m', needs: 'onLoss: abort' },
  ),
  fence: choice(
    ['none', 'single-node-incr', 'quorum-max-writeback'],
    'Source of fencing tokens: none, a counter on one server, or the highest counter of a quorum, which regresses if a majority loses data (see aof).',
  ),
  ...checkRows,
  ...workerRows,
  ...serverRows,
  fair: flag(
    false,
    'Whether a single server queues the waiters, which retry every retryDelay, and grants the lock in queue order.',
  ),
  // RedissonFairLock, threadWaitTime.
  fairWait: duration(
    '300s',
    'Time after which the first waiter is dropped from the queue if the lock is free and it does not retry.',
    { needs: 'fair: true' },
  ),
  replication: choice(
    ['none', 'async'],
    'Whether the Redis servers are independent, or a primary and a replica with failover.',
  ),
  replicationDelay: duration(
    '10ms',
    'Time for which the primary batches changes before it sends them to the replica.',
    { needs: 'replication: async' },
  ),
  failoverAfter: period(
    '1s',
    'Time without contact from the primary after which the replica is promoted.',
    {
      min: '3ms',
      needs: 'replication: async',
    },
  ),
  allowEven: flag(false, 'Allows an even number of Redis servers, or fewer than three.'),
};

/** The parsed configuration. Durations are in µs. */
export interface RedlockConfig extends ConfigOf<typeof configTable> {
  /** The number of independent Redis servers. The topology has one more: the protected resource. */
  readonly nodes: number;
  /** True with asynchronous replication, where the primary and the replica count as one node. */
  readonly failover: boolean;
  readonly redis: Omit<RedisOptions, 'replication'>;
  /** Infinity if the client retries forever. */
  readonly retryCount: number;
}

/** Returns whether a server recovers all acknowledged writes after any kind of crash. */
export function isDurable({ redis }: RedlockConfig): boolean {
  return redis.aof === 'always';
}

export function getQuorum(nodes: number): number {
  return Math.floor(nodes / 2) + 1;
}

/** Returns the drift margin: how far a correct node's clock may gain during one TTL. */
export function getDriftMarginUs({
  ttlUs,
  driftPpm,
  driftConstUs,
}: Pick<RedlockConfig, 'ttlUs' | 'driftPpm' | 'driftConstUs'>): number {
  return Math.ceil((ttlUs * driftPpm) / 1_000_000) + driftConstUs;
}
