// The public view of the classes that `extendProtocol` subclasses. Each member is a compatibility
// promise: add one only with a row in docs/guides/change-a-rule.md and a test.

import type { Message, NodeEnv, NodeId } from '../../sim/index.ts';

/** A Raft server. */
export interface RaftRules {
  readonly port: Pick<NodeEnv, 'setTimer' | 'random'>;
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly commitIndex: number;
  readonly log: {
    readonly lastIndex: number;
    readonly lastTerm: number;
    termAt(index: number): number | undefined;
  };
  /** Whether a candidate's log is at least as up to date as this server's (Raft §5.4.1). */
  isUpToDate(lastLogIndex: number, lastLogTerm: number): boolean;
  /** Whether this server may still vote for the candidate in the current term (Raft §5.2). */
  voteIsFree(candidate: NodeId): boolean;
  /** The quorum among `size` voters, for elections, commits and reads. */
  majority(size: number): number;
  /** Whether the leader may commit an index that a quorum has stored (Raft §5.4.2). */
  mayCommitByCounting(index: number): boolean;
  /** Handles a message. Override it to drop or postpone one. */
  step(from: NodeId, message: Message, replyTo: number): void;
  /** Handles a timer. Pass those that the subclass did not set to `super`. */
  timeout(timer: string): void;
}

/** A RedLock client. */
export interface RedlockRules {
  readonly env: Pick<NodeEnv, 'monotonicUs' | 'wallUs'>;
  /** The clock that measures a lock's validity. */
  clockUs(): number;
  /** The number of Redis servers that must grant a lock. */
  quorum(): number;
  /** The time for which a new lock is valid: its TTL minus the attempt's duration and the drift. */
  validityUs(attempt: { readonly key: string; readonly startUs: number }): number;
  /** The value that identifies an attempt, so that a release deletes only its own keys. */
  newValue(): string;
}

/** A client of ZooKeeper's lock recipe. */
export interface ZookeeperRules {
  /** The znode that the one at `position` must wait for, or null if it holds the lock. */
  blocker(queue: readonly string[], position: number): string | null;
  /** Whether a holder assumes that it has lost its lock in this connection state. */
  losesLock(state: 'connected' | 'suspended' | 'reconnected' | 'lost'): boolean;
}

/** A client of etcd's lock. */
export interface EtcdRules {
  /** The key prefix under which the contenders for a lock queue. */
  prefix(key: string): string;
  /** Whether a waiter still has its lease and its key when it reaches the head of the queue. */
  isStillOurs(lock: { readonly path: string }, queue: readonly { readonly key: string }[]): boolean;
}

/** A transaction at its coordinator. */
export interface CoordinatedTransaction {
  readonly gid: string;
}

/** The coordinator of two-phase commit. */
export interface CommitRules {
  /** Logs and announces the outcome. */
  decide(transaction: CoordinatedTransaction, outcome: 'commit' | 'abort', reason: string): void;
  /** Handles the vote timeout by aborting. */
  votesOverdue(transaction: CoordinatedTransaction): void;
  /** The outcome that is reported for a transaction without a log record. */
  presumption(): 'commit' | 'abort';
}

/** The coordinator of three-phase commit. */
export interface ThreePhaseRules extends Omit<CommitRules, 'presumption'> {
  /** Handles the timeout of the pre-commit phase by committing. */
  acksOverdue(transaction: CoordinatedTransaction): void;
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
}

/** The coordinator of sagas, in both `undo` modes. */
export interface SagaRules {
  /** Handles a step without a response by retrying it. `attempts` counts the retries so far. */
  onStepTimeout(saga: { readonly attempts: number }): void;
  /** The steps that the global timeout compensates: `sent` may have run, and `current` responded. */
  countStepsToUndo(saga: { readonly sent: number; readonly current: number }): number;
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
  saga: SagaRules;
}

/** For each protocol, the keys of `nodes.classes` that are subclassed, and their public rules. */
export const EXTENSION_POINTS: {
  readonly [Name in keyof ProtocolRules]: {
    readonly classes: readonly string[];
    readonly rules: readonly (keyof ProtocolRules[Name] & string)[];
  };
} = {
  raft: {
    classes: ['core'],
    rules: ['isUpToDate', 'voteIsFree', 'majority', 'mayCommitByCounting', 'step', 'timeout'],
  },
  redlock: {
    classes: ['lock', 'fairLock'],
    rules: ['clockUs', 'quorum', 'validityUs', 'newValue'],
  },
  zookeeper: { classes: ['recipe', 'semaphore'], rules: ['blocker', 'losesLock'] },
  etcd: { classes: ['lock'], rules: ['prefix', 'isStillOurs'] },
  commit: { classes: ['coordinator'], rules: ['decide', 'votesOverdue', 'presumption'] },
  'three-phase': { classes: ['coordinator'], rules: ['decide', 'votesOverdue', 'acksOverdue'] },
  tcc: { classes: ['coordinator'], rules: ['decide', 'onTryTimeout', 'toCancel'] },
  saga: { classes: ['coordinator', 'atCoordinator'], rules: ['onStepTimeout', 'countStepsToUndo'] },
};
