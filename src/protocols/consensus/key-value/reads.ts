import type { NodeId } from '../../../sim/engine/env.ts';
import { INNER_STATE, type WithInnerState } from '../../../sim/engine/inner-state.ts';

/** Whom to answer: a client's call, or the follower that forwarded it. */
export interface Caller {
  readonly from: NodeId;
  /** The client's call number, when it came directly. */
  readonly replyTo: number;
  /** The forwarding server's number, else 0. */
  readonly ticket: number;
}

export interface PendingRead {
  readonly caller: Caller;
  /** Null: a follower asks for the index and will read by itself. */
  readonly key: string | null;
  /** Highest index acknowledged to any client when the read arrived (for the invariants only). */
  readonly floor: number;
  /** The round that must be confirmed, or 0 while this leader does not yet know what is committed. */
  round: number;
  readIndex: number;
}

const NONE: readonly PendingRead[] = [];

/** The reads at a leader that wait for a quorum to confirm its leadership, and the lease that spares later ones the wait. */
export class Reads implements WithInnerState {
  /** When the last round began that a quorum has answered. */
  leaseStartUs = Number.NEGATIVE_INFINITY;
  /** The round begun for reads that is not yet confirmed, or 0. */
  openRound = 0;
  #pending: PendingRead[] = [];
  /** When each unconfirmed round began, oldest first; only kept for leases. */
  #roundStarts: { readonly round: number; readonly atUs: number }[] = [];

  [INNER_STATE](): unknown {
    return [this.#pending, this.#roundStarts];
  }

  /** Whether no answer to a round would change anything. */
  get idle(): boolean {
    return this.#pending.length === 0 && this.#roundStarts.length === 0;
  }

  /** Whether a read waits for a round that is not yet confirmed. */
  get waitsForRound(): boolean {
    return this.#pending.some(({ round }) => round > 0);
  }

  /** A new leadership: rounds count from 1 again. */
  begin(): void {
    this.openRound = 0;
    this.#roundStarts = [];
    this.leaseStartUs = Number.NEGATIVE_INFINITY;
  }

  add(read: PendingRead): void {
    this.#pending.push(read);
  }

  /** The reads that have no index yet. */
  withoutIndex(): readonly PendingRead[] {
    // Asked at every entry that a leader applies.
    return this.#pending.length === 0 ? NONE : this.#pending.filter(({ round }) => round === 0);
  }

  /** Takes the reads that the rounds up to `confirmed` release. */
  takeConfirmed(confirmed: number): readonly PendingRead[] {
    const pending = this.#pending;
    let released: PendingRead[] | null = null;
    let kept = 0;
    for (let at = 0; at < pending.length; at += 1) {
      const read = pending[at]!;
      if (read.round > 0 && read.round <= confirmed) (released ??= []).push(read);
      else pending[kept++] = read;
    }
    while (pending.length > kept) pending.pop();
    // Most answers release none.
    return released ?? NONE;
  }

  takeAll(): readonly PendingRead[] {
    const all = this.#pending;
    this.#pending = [];
    return all;
  }

  roundBegan(round: number, atUs: number): void {
    this.#roundStarts.push({ round, atUs });
  }

  /** When the latest of the rounds up to `confirmed` began; null when none of them is news. */
  takeRoundStart(confirmed: number): number | null {
    let atUs: number | null = null;
    while (this.#roundStarts.length > 0 && this.#roundStarts[0]!.round <= confirmed)
      atUs = this.#roundStarts.shift()!.atUs;
    return atUs;
  }
}
