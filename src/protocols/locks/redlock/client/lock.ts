import type { HeldLock } from '../../common/index.ts';
import type { LossSignal } from './loss-signal.ts';
import type { NodeId } from '../../../../sim/index.ts';
import type { Ballot } from './quorum-call.ts';

/**
 * The holder's view of a lock. Its `grant` is the value stored on the nodes, which makes release
 * and extension safe. It is volatile, so a restarted client cannot release its earlier locks.
 */
export interface Lock extends HeldLock {
  /** The time on the local clock at which the lock was acquired. */
  readonly sinceUs: number;
  /** The time on the local clock until which the lock is valid. */
  untilUs: number;
  extensions: number;
  /** True once the lock is released, expired or lost. */
  over: boolean;
  /** True until the holder notices that the lock is over. */
  isBelieved: boolean;
  /**
   * Fires if the lock is lost before its release, because an extension failed or the deadline
   * passed.
   */
  readonly signal: LossSignal;
}

/** One attempt to acquire a lock. Every key that a failed attempt leaves behind has its value. */
export interface Attempt {
  readonly key: string;
  readonly value: string;
  /**
   * The time on the local clock just before the command that may have acquired the lock was sent.
   */
  startUs: number;
  /** True once the attempt has failed or been released. A late grant is then released again. */
  ended: boolean;
  /** True if the attempt acquired the lock and then released it. */
  released: boolean;
  readonly acked: NodeId[];
  /** The responses to the latest round of requests, or null before the first round. */
  ballot: Ballot | null;
}
