import type { HeldLock } from '../../common/index.ts';
import type { LossSignal } from './loss-signal.ts';
import type { NodeId } from '../../../../sim/engine/env.ts';
import type { Ballot } from './quorum-call.ts';

/**
 * A lock as its holder sees it; its `grant` is the value on the nodes, which makes release and extension safe. Volatile:
 * a restarted client holds nothing and cannot release what it held.
 */
export interface Lock extends HeldLock {
  /** Local clock reading until which it may be believed. */
  untilUs: number;
  extensions: number;
  /** Released, expired or lost. */
  over: boolean;
  /** Fires when it is lost before it is released: an extension failed, or its deadline passed. */
  readonly signal: LossSignal;
}

/** One try to lock: all that a failed try leaves behind carries its value. */
export interface Attempt {
  readonly key: string;
  readonly value: string;
  /** Local clock reading before the command that may have won it was sent. */
  startUs: number;
  /** Given up or released: what still arrives for it is released again. */
  ended: boolean;
  /** It won its lock, which has been released. */
  released: boolean;
  readonly acked: NodeId[];
  /** How the nodes answered when they were asked last; null: they have not been. */
  ballot: Ballot | null;
}
