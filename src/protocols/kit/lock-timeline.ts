import type { NodeId } from '../../sim/index.ts';

/**
 * One period in which a client held a lock. Times are true virtual µs, and a null end time means
 * the end of the run.
 */
export interface HeldLockSpan {
  readonly client: NodeId;
  readonly key: string;
  readonly token: number | null;
  /** Whether other shared holds may overlap this one, as read locks do. */
  readonly shared?: boolean;
  readonly fromUs: number;
  /** The time at which the client stopped believing that it held the lock. */
  beliefEndUs: number | null;
  /** The time at which the service ended the grant. It is tracked only up to `beliefEndUs`. */
  grantEndUs: number | null;
}

/** A write that reached the protected resource. */
export interface ArrivedWrite {
  readonly client: NodeId;
  readonly key: string;
  readonly atUs: number;
  /**
   * A `harmful` write was applied during another client's critical section, or overwrote the write
   * of a later holder.
   */
  readonly outcome: 'applied' | 'harmful' | 'refused';
  /** The counter value that the client wrote. */
  readonly value?: number;
  /** The value that it replaced. If this is not less than `value`, an increment was lost. */
  readonly replaced?: number;
}

/** The end of a grant, with the waiters that the service notified of it. */
export interface LockRelease {
  readonly key: string;
  readonly atUs: number;
  readonly woken: { readonly client: NodeId; readonly atUs: number }[];
}

/** The lifetime of a contender's znode. */
export interface QueueEntry {
  readonly path: string;
  /** The name of the client, if the znode's name contains it. */
  readonly owner: string | null;
  readonly fromUs: number;
  readonly toUs: number | null;
  /** Whether the end of its session deleted it. */
  readonly isExpired: boolean;
}

/** The lock holds and the resource writes of a run, in order of their start times. */
export interface LockTimeline {
  readonly holds: readonly HeldLockSpan[];
  readonly writes: readonly ArrivedWrite[];
  /** Present if the protocol records which waiters each release wakes. */
  readonly releases?: readonly LockRelease[];
  /** Present if the contenders queue up as znodes. */
  readonly queue?: readonly QueueEntry[];
}
