// The public view of the classes that `extendProtocol` subclasses. Each member is a compatibility
// promise: add one only with a row in docs/reference/rules.md and a test.

import type { NodeEnv, NodeId } from '../../sim/index.ts';
import type { RaftRules } from './raft-rules.ts';

/** The Redis servers that granted a request, rejected it, or did not respond in time. */
interface RedlockBallot {
  readonly yes: readonly NodeId[];
  readonly no: readonly NodeId[];
  readonly silent: readonly NodeId[];
}

/** A lock as its holder sees it. */
interface RedlockLock {
  readonly key: string;
  /** The time on `clockUs()` until which the holder uses the lock. */
  untilUs: number;
  readonly extensions: number;
  /** True once the lock is released, expired or lost. */
  readonly over: boolean;
}

/** A RedLock client. */
export interface RedlockRules {
  readonly env: Pick<NodeEnv, 'monotonicUs' | 'wallUs'>;
  /** All Redis servers. */
  readonly nodes: readonly NodeId[];
  /** The configured TTL. It cannot be overridden. */
  ttlUs(): number;
  /** The clock that measures a lock's validity. */
  clockUs(): number;
  /** The number of Redis servers that must grant a lock. */
  quorum(): number;
  /** The time for which a new lock is valid: its TTL minus the attempt's duration and the drift. */
  validityUs(attempt: { readonly key: string; readonly startUs: number }): number;
  /** The value that identifies an attempt, so that a release deletes only its own keys. */
  newValue(): string;
  /** The margin for clock drift. */
  driftUs(): number;
  /** Whether a lock with this validity is acquired. */
  isValid(validityUs: number): boolean;
  /** Whether enough servers have granted a request. */
  isWon(ballot: RedlockBallot): boolean;
  /** The pause before the next attempt. */
  retryDelayUs(): number;
  /** Whether a failed attempt releases the keys that it may have set. */
  releasesOnFailure(): boolean;
  /** The servers that get a release: all of them, and not only those in `acked`. */
  releaseTargets(attempt: { readonly acked: readonly NodeId[] }): readonly NodeId[];
  /** Extends a lock on all servers, updates `lock.untilUs`, and calls `then` once. */
  extend(lock: RedlockLock, then: (extended: boolean) => void): void;
  /** Whether enough servers have extended a lock. */
  isExtended(ballot: RedlockBallot): boolean;
  /** The end of the validity after an extension that began at `startUs`. */
  extendedUntilUs(startUs: number): number;
  /** Whether to extend a lock once more. */
  keepsAlive(lock: RedlockLock): boolean;
  /** Whether the holder may still use a lock. */
  isHeld(lock: RedlockLock): boolean;
}

/** A client of ZooKeeper's lock recipe. */
export interface ZookeeperRules {
  /** The znode that the one at `position` must wait for, or null if it holds the lock. */
  blocker(queue: readonly string[], position: number): string | null;
  /** Whether a holder assumes that it has lost its lock in this connection state. */
  losesLock(state: 'connected' | 'suspended' | 'reconnected' | 'lost'): boolean;
  /** Whether a waiter watches the whole queue instead of one znode. */
  watchesAll(): boolean;
  /** Whether a waiter lists the queue again if its blocker is gone before the watch is set. */
  rechecksWhenGone(): boolean;
  /** Whether a client looks for its znode after the response to a create was lost. */
  searchesForCreatedNode(): boolean;
  /** Whether a delete without a response is retried. */
  retriesDelete(): boolean;
}

/** A client of etcd's lock. */
export interface EtcdRules {
  /** The key prefix under which the contenders for a lock queue. */
  prefix(key: string): string;
  /** Whether a waiter still has its lease and its key when it reaches the head of the queue. */
  isStillOurs(lock: { readonly path: string }, queue: readonly { readonly key: string }[]): boolean;
  /** Whether a waiter takes the lock when its watch times out. */
  acquiresOnWatchTimeout(): boolean;
  /** Whether a release without a response is retried. */
  retriesRelease(): boolean;
}

/** A transaction at its coordinator. */
export interface CoordinatedTransaction {
  readonly gid: string;
}

/** A transaction at the coordinator of two-phase or three-phase commit. */
interface CommitTransaction extends CoordinatedTransaction {
  readonly state:
    | 'working'
    | 'collecting'
    | 'voting'
    | 'onePhase'
    | 'preCommitting'
    | 'recovering'
    | 'deciding'
    | 'commit'
    | 'abort';
  readonly participants: readonly NodeId[];
  /** The votes so far, by participant. */
  readonly votes: ReadonlyMap<NodeId, 'yes' | 'no' | 'readOnly'>;
  /** The participants that have yet to acknowledge the decision. */
  readonly unacked: readonly NodeId[];
}

/** The coordinator of two-phase commit. */
export interface CommitRules {
  /** The transactions that it has not forgotten, by id. */
  readonly transactions: ReadonlyMap<string, CommitTransaction>;
  /** Logs and announces the outcome. */
  decide(transaction: CoordinatedTransaction, outcome: 'commit' | 'abort', reason: string): void;
  /** Handles the vote timeout by aborting. */
  votesOverdue(transaction: CommitTransaction): void;
  /** The outcome that is reported for a transaction without a log record. */
  presumption(): 'commit' | 'abort';
  /** Handles a new vote: aborts after a no, and commits once all have voted. */
  countVotes(transaction: CommitTransaction): void;
  /** Whether the transaction skips the vote, because it has one participant. */
  canUseOnePhase(transaction: CommitTransaction): boolean;
  /** Whether a decided transaction may be forgotten. */
  mayForget(transaction: CommitTransaction): boolean;
  /** Whether a prepared branch that the recovery scan found belongs to this coordinator. */
  isStartedHere(gid: string): boolean;
  /** Whether such a branch has no transaction. */
  isOrphan(gid: string): boolean;
  /** Sends the presumed outcome to a branch that has been an orphan for `orphanSafety`. */
  adopt(participant: NodeId, gid: string): void;
}

/** The coordinator of three-phase commit. */
export interface ThreePhaseRules extends Pick<
  CommitRules,
  'transactions' | 'decide' | 'votesOverdue'
> {
  /** Handles the timeout of the pre-commit phase by committing. */
  acksOverdue(transaction: CommitTransaction): void;
}

/** The coordinator of Try-Confirm-Cancel. */
export interface TccRules {
  /** Logs and announces the outcome, unless the transaction has one. */
  decide(transaction: CoordinatedTransaction, outcome: 'confirm' | 'cancel', reason: string): void;
  /** Handles the timeout of the Try phase by cancelling. */
  onTryTimeout(transaction: CoordinatedTransaction): void;
  /** The services that get a Cancel: all of them, and not only those in `tried`. */
  toCancel(transaction: {
    readonly services: readonly NodeId[];
    readonly tried: readonly NodeId[];
  }): NodeId[];
  /** Handles a transaction that a restart found undecided, by cancelling. */
  recoverTrying(transaction: CoordinatedTransaction): void;
  /** Whether to send Confirm or Cancel again after `attempts` rounds. */
  shouldRetry(transaction: { readonly attempts: number }): boolean;
}

/** The coordinator of sagas, in both `undo` modes. */
export interface SagaRules {
  /** Handles a step without a response by retrying it. `attempts` counts the retries so far. */
  onStepTimeout(saga: { readonly attempts: number }): void;
  /** The steps that the global timeout compensates: `sent` may have run, and `current` responded. */
  countStepsToUndo(saga: { readonly sent: number; readonly current: number }): number;
}

/** A position in the log of a primary. */
interface LogPosition {
  readonly epoch: number;
  readonly length: number;
}

/** A server of the replicated store. The first two rules need `writes: primary`, the others `regions`. */
export interface ReplicationRules {
  /** Whether a candidate whose log ends at `end` is at least as up to date as this replica. */
  mayVoteFor(claim: { readonly end: LogPosition }): boolean;
  /** Whether this replica's log contains the last write that a session has seen. */
  hasSeen(token: LogPosition): boolean;
  /** Whether this region has applied the version vector that a session has seen. */
  hasSession(token: readonly number[] | null): boolean;
  /** Whether this region has applied the version vector `after`. */
  hasDependencies(change: { readonly after: readonly number[] | null }): boolean;
}

/** The class that `extendProtocol` subclasses, by protocol name. */
export interface ProtocolRules {
  raft: RaftRules;
  redlock: RedlockRules;
  zookeeper: ZookeeperRules;
  etcd: EtcdRules;
  commit: CommitRules;
  'three-phase': ThreePhaseRules;
  tcc: TccRules;
  replication: ReplicationRules;
  saga: SagaRules;
}
