import { lockInvariants } from '../common/index.ts';
import type { InvariantDefinition } from '../../kit/protocol.ts';

/** The RedLock invariants that `monitor.ts` checks, and those that all lock services share. */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'mutual-exclusion-grant',
    statement:
      "A lock is not granted while a majority's grant to another client is valid, in true time and less the drift margin.",
    source: 'Redis documentation, Distributed Locks with Redis: safety argument',
  },
  ...lockInvariants,
  {
    name: 'owner-only-release',
    statement: "No client removes another client's lock, and each lock value is used only once.",
    source: 'Redis documentation, Distributed Locks with Redis: correct implementation',
  },
  {
    name: 'no-immortal-key',
    statement: 'A lock key always has a TTL, and it is never longer than the configured one.',
    source: 'Redis documentation, Distributed Locks with Redis: deadlock freedom',
  },
  {
    name: 'expires-in-time',
    statement: 'A running server removes an expired lock within one active expiry cycle.',
    source: 'Redis documentation, EXPIRE: how Redis expires keys',
  },
  {
    name: 'validity-at-return',
    statement:
      'An acquired lock has a positive validity that does not exceed its remaining TTL on a majority.',
    source: 'Redis documentation, Distributed Locks with Redis: step 3',
  },
  {
    name: 'no-forgotten-orphan',
    statement:
      'A released or abandoned lock key never survives until expiry because its client sent no release to that server.',
    source: 'Redis documentation, Distributed Locks with Redis: step 5',
  },
  {
    name: 'majority-suffices',
    statement: 'An attempt succeeds if a majority of the nodes accept it and validity remains.',
    source: 'Redis documentation, Distributed Locks with Redis: step 3, liveness argument',
  },
  {
    name: 'fair-order',
    statement:
      'With fair: true, a queued waiter that keeps retrying is never overtaken by a later one.',
    source: 'Redisson, RedissonFairLock: "guarantees an acquire order by threads"',
  },
  {
    name: 'all-or-nothing',
    statement: 'A node stores either all or none of the keys that are locked together.',
    source: 'node-redlock, acquire of several resources: one script',
  },
  {
    name: 'no-missed-news',
    statement:
      'With wait: notify, a client waits only if a node rejected its attempt after accepting its subscription.',
    source: 'Redisson, RedissonLock.lock: retries after subscribing',
  },
  {
    name: 'no-lost-wakeup',
    statement:
      'With wait: notify, a release notifies the subscribed waiters, and a notified waiter tries again.',
    source: 'redisson/redisson#5761',
  },
  {
    name: 'bounded-extension',
    statement: 'With extend: auto, a holder extends its lock at most maxExtensions times.',
    source: 'Redis documentation, Distributed Locks with Redis: extending the lock',
  },
  {
    name: 'renewal-keeps-lock',
    statement:
      'With extend, a working holder keeps its lock while it has extensions left and can reach a majority.',
    source: 'Redis documentation, Distributed Locks with Redis: extending the lock',
  },
  {
    name: 'saved-in-time',
    statement:
      'With aof: everysec or a save point, a healthy server makes a lock durable within that period.',
    source: 'Redis 7.0, redis.conf: appendfsync and save',
  },
  {
    name: 'restart-keeps-keys',
    statement:
      'With aof or a save point, a graceful shutdown saves every key, and a restart loads exactly the saved keys.',
    source: 'Redis documentation, SHUTDOWN and Redis persistence',
  },
  {
    name: 'retries-are-paced',
    statement: 'A waiter retries only after a pause or a notification.',
    source: 'Redis documentation, Distributed Locks with Redis: retry on failure',
  },
];
