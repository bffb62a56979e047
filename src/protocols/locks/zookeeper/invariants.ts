import { lockInvariants } from '../common/index.ts';
import { noNeedlessWait } from '../../kit/needless-waits.ts';
import type { InvariantDefinition } from '../../kit/protocol.ts';
import { coreInvariants } from '../../consensus/raft/index.ts';

const RECIPES = 'ZooKeeper recipes, Locks';
const GUIDE = "ZooKeeper programmer's guide";

/** The invariants of the ZooKeeper locks, together with those of all locks and of Raft. */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'mutual-exclusion-grant',
    statement:
      'A contender acquires the lock only if no conflicting znode was committed before its own.',
    source: RECIPES,
  },
  {
    name: 'first-come-first-served',
    statement: 'Queued contenders acquire the lock in the order of their znodes.',
    source: RECIPES,
  },
  ...lockInvariants,
  {
    name: 'owner-only-release',
    statement: "A session never deletes another session's znode from a queue.",
    source: RECIPES,
  },
  {
    name: 'no-herd',
    statement:
      'A change to a queue wakes only the contenders that waited for it: one client, or the readers behind a writer.',
    source: `${RECIPES}: each removal wakes one client, no herd`,
  },
  {
    name: 'watch-chain',
    statement: 'Each contender watches exactly the znode that it waits for.',
    source: `${RECIPES}, step 4`,
  },
  {
    name: 'no-lost-wakeup',
    statement: 'A contender is notified when it reaches the head of the queue.',
    source: `${RECIPES}; ${GUIDE}, watches`,
  },
  {
    name: 'no-orphan',
    statement:
      'No znode stays in a queue after its client has abandoned it while the session is alive.',
    source: `${RECIPES}; apache/curator, guaranteed deletes`,
  },
  {
    name: 'read-write-exclusion',
    statement: 'A writer holds a read-write lock exclusively.',
    source: 'ZooKeeper recipes, Shared Locks',
  },
  {
    name: 'downgrade-keeps-the-write',
    statement:
      "No later holder writes between a downgrading client's write and its release of the read lock.",
    source: 'apache/curator, InterProcessReadWriteLock, lock downgrading; CURATOR-621',
  },
  {
    name: 'only-holders-are-asked',
    statement: 'Revocation requests go only to holders, never to waiters.',
    source: 'apache/curator, Revoker',
  },
  {
    name: 'asked-holder-yields',
    statement:
      'With revokeAfter, an undisturbed holder gives up its lock when a waiter asks for it.',
    source: 'apache/curator, Revoker',
  },
  {
    name: 'inner-release-keeps-lock',
    statement: 'A reentrant lock is held until its last release.',
    source: 'apache/curator, InterProcessMutex',
  },
  {
    name: 'no-more-than-permits',
    statement: 'A semaphore never has more holders than permits.',
    source: 'apache/curator, InterProcessSemaphoreV2',
  },
  {
    name: 'session-not-ended-early',
    statement: 'The leader expires a session only after a full timeout without contact.',
    source: "ZooKeeper 3.8, ExpiryQueue: deadlines rounded up to the server's tick",
  },
  {
    name: 'session-kept-alive',
    statement:
      'The session of a running client expires only if a fault keeps its heartbeats from the leader.',
    source: `${GUIDE}, sessions`,
  },
  {
    name: 'session-ended-in-time',
    statement: 'The leader expires a session at most one tick after its timeout.',
    source: "ZooKeeper 3.8, ExpiryQueue: deadlines rounded up to the server's tick",
  },
  {
    name: 'ephemerals-end-with-session',
    statement:
      'No ephemeral znode outlives the transaction that closes its session, on any server.',
    source: `${GUIDE}, ephemeral nodes`,
  },
  {
    name: 'event-before-state',
    statement: 'A client receives a watch event before any response that shows the changed state.',
    source: `${GUIDE}, guarantees about watches`,
  },
  {
    name: 'single-system-image',
    statement: 'A client never sees an older state than it has already seen, on any server.',
    source: `${GUIDE}, consistency guarantees`,
  },
  ...coreInvariants,
  noNeedlessWait,
];
