import {
  choice,
  count,
  delay,
  duration,
  flag,
  namesByName,
  period,
  workedOut,
} from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { judgedRows, workerRows } from '../common/index.ts';
import type { RedisOptions } from '../../../redis/index.ts';
import { serverRows } from './server-rows.ts';

export const configTable = {
  ttl: period('10s', 'Time to live of a lock.'),
  lockAtLeast: duration(
    '0s',
    'How long a lock stays taken from when it was asked for, even when it is released sooner.',
  ),
  nodeTimeout: delay('50ms', 'How long a client waits for the answer of one Redis server.', {
    why: 'a node timeout of 0 gives every node up before it answers',
  }),
  contact: choice(
    ['multiplexed', 'sequential'],
    'Whether a client asks all Redis servers at once, or one after the other.',
  ),
  driftPpm: count(
    10_000,
    'Assumed bound of clock drift within the ttl, in parts per million; 10000 is 1 %.',
    [0, 500_000],
  ),
  driftConst: duration('2ms', 'Constant part of the drift margin.'),
  retryCount: count(10, 'Attempts after the first; -1: for ever.', [-1]),
  retryDelay: duration('200ms', 'Mean pause between two attempts.'),
  retryJitter: duration(
    '100ms',
    'How much a pause may be shorter or longer than retryDelay, which it may not exceed.',
  ),
  alsoLocks: namesByName(
    'What a critical section on a key locks besides that key, all or nothing on every server.',
    '{ x: [y, z] }',
  ),
  wait: choice(
    ['poll', 'notify'],
    'How a contender waits: it asks again after each pause, or only when it hears of a release and when the lock must have run out.',
  ),
  newsWithin: period(
    workedOut('when the lock must have run out', () => Infinity),
    'After how long a contender that has heard nothing listens anew and asks again.',
    { example: '2s', needs: 'wait: notify' },
  ),
  extend: choice(
    ['none', 'auto', 'watchdog'],
    'Whether a holder extends its lock: no, shortly before it ends and at most maxExtensions times, or every third of the ttl.',
  ),
  extendThreshold: duration('500ms', 'What is left of the validity when a lock is extended.', {
    needs: 'extend: auto',
  }),
  maxExtensions: count(10, 'How often a lock is extended at most.', [0], { needs: 'extend: auto' }),
  onLoss: choice(
    ['finish', 'abort'],
    'What a holder does that is told of the loss of its lock: work on to its check, or stop at once.',
  ),
  lookEvery: period(
    workedOut('none: it is told at once', () => null),
    'How often a holder checks whether its lock is lost; it believes in the lock until then.',
    { example: '2m', needs: 'onLoss: abort' },
  ),
  fence: choice(
    ['none', 'single-node-incr', 'quorum-max-writeback'],
    'Where fencing tokens come from: nowhere, a counter on one server, or the highest counter of a quorum, which goes back when a majority forgets (aof).',
  ),
  ...judgedRows,
  ...workerRows,
  ...serverRows,
  fair: flag(
    false,
    'Whether one server keeps a queue of waiters, who ask again every retryDelay, and gives the lock in its order.',
  ),
  fairWait: duration(
    '5s',
    'How long the first waiter of the queue may stay silent while the lock is free before it is dropped.',
    { needs: 'fair: true' },
  ),
  replication: choice(
    ['none', 'async'],
    'Whether the Redis servers are independent, or one primary with a replica that takes over.',
  ),
  replicationDelay: duration(
    '10ms',
    'How long the primary collects changes before it sends them to its replica.',
    { needs: 'replication: async' },
  ),
  failoverAfter: period('1s', 'Silence of the primary after which the replica takes over.', {
    least: '3ms',
    needs: 'replication: async',
  }),
  allowEven: flag(false, 'Allows an even number of Redis servers, or fewer than three.'),
};

/** Durations in µs. */
export interface RedlockConfig extends ConfigOf<typeof configTable> {
  /** How many independent Redis servers; the topology has one server more, the protected resource. */
  readonly nodes: number;
  /** With asynchronous replication: primary and replica stand for the one node. */
  readonly failover: boolean;
  readonly redis: Omit<RedisOptions, 'replication'>;
  /** Whether the scenario says what a server keeps; else it is as Redis is installed. */
  readonly persistenceChosen: boolean;
  /** Infinity: for ever. */
  readonly retryCount: number;
}

/** Whether a server finds all that it has answered again, however it went down. */
export function remembers({ redis }: RedlockConfig): boolean {
  return redis.aof === 'always';
}

export function quorumOf(nodes: number): number {
  return Math.floor(nodes / 2) + 1;
}

/** How far a sound node's clock may be ahead within one time to live. */
export function driftOf({
  ttlUs,
  driftPpm,
  driftConstUs,
}: Pick<RedlockConfig, 'ttlUs' | 'driftPpm' | 'driftConstUs'>): number {
  return Math.ceil((ttlUs * driftPpm) / 1_000_000) + driftConstUs;
}
