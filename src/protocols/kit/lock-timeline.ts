import type { NodeId } from '../../sim/engine/env.ts';

/**
 * One period in which a client held a lock. Times are true virtual µs, and a null end time means
 * the end of the run.
 */
export interface HeldLockSpan {
  readonly client: NodeId;
  readonly key: string;
  readonly token: number | null;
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
}

/** The lock holds and the resource writes of a run, in order of their start times. */
export interface LockTimeline {
  readonly holds: readonly HeldLockSpan[];
  readonly writes: readonly ArrivedWrite[];
}
