import { INNER_STATE, type NodeId, type WithInnerState } from '../../../sim/index.ts';

/** Destination of a response: a client, or the follower that forwarded the request. */
export interface Caller {
  readonly from: NodeId;
  /** The client's call id, if the request was not forwarded. */
  readonly replyTo: number;
  /** The forwarding server's request id, or 0 if the request was not forwarded. */
  readonly ticket: number;
}

export interface PendingRead {
  readonly caller: Caller;
  /** Key to read, or null if a follower only requests the read index and serves the read itself. */
  readonly key: string | null;
  /** Highest index acknowledged to any client when the read arrived. Only the invariants use it. */
  readonly floor: number;
  /** Heartbeat round that a quorum must confirm, or 0 until the leader knows the commit index. */
  round: number;
  readIndex: number;
}

const NONE: readonly PendingRead[] = [];

/**
 * A leader's queue of reads that wait for a quorum to confirm its leadership. It also tracks the
 * lease that lets later reads skip this wait.
 */
export class ReadQueue implements WithInnerState {
  /** Start time of the latest heartbeat round that a quorum has acknowledged. */
  leaseStartUs = Number.NEGATIVE_INFINITY;
  /** Unconfirmed heartbeat round that was started for reads, or 0 if there is none. */
  openRound = 0;
  #pending: PendingRead[] = [];
  /**
   * Start times of the unconfirmed rounds, oldest first. They are recorded only for lease reads.
   */
  #roundStarts: { readonly round: number; readonly atUs: number }[] = [];

  [INNER_STATE](): unknown {
    return [this.#pending, this.#roundStarts];
  }

  get size(): number {
    return this.#pending.length;
  }

  /** True if no read or lease is waiting for a heartbeat acknowledgement. */
  get idle(): boolean {
    return this.#pending.length === 0 && this.#roundStarts.length === 0;
  }

  /** True if a read is waiting for an unconfirmed round. */
  get waitsForRound(): boolean {
    return this.#pending.some(({ round }) => round > 0);
  }

  /** Resets the queue for a new leadership, in which rounds count from 1 again. */
  begin(): void {
    this.openRound = 0;
    this.#roundStarts = [];
    this.leaseStartUs = Number.NEGATIVE_INFINITY;
  }

  add(read: PendingRead): void {
    this.#pending.push(read);
  }

  /** Returns the reads that have no read index yet. */
  withoutIndex(): readonly PendingRead[] {
    // The leader calls this for every applied entry, so the empty case must not allocate.
    return this.#pending.length === 0 ? NONE : this.#pending.filter(({ round }) => round === 0);
  }

  /** Removes and returns the reads whose round is at most `confirmed`. */
  takeConfirmed(confirmed: number): readonly PendingRead[] {
    const pending = this.#pending;
    let released: PendingRead[] | null = null;
    let remaining = 0;
    for (let i = 0; i < pending.length; i += 1) {
      const read = pending[i]!;
      if (read.round > 0 && read.round <= confirmed) (released ??= []).push(read);
      else pending[remaining++] = read;
    }
    while (pending.length > remaining) pending.pop();
    // Most acknowledgements release no read, so the empty result is shared.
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

  /**
   * Removes the rounds up to `confirmed` and returns the start time of the latest one. Returns null
   * if no round was removed.
   */
  takeRoundStart(confirmed: number): number | null {
    let atUs: number | null = null;
    while (this.#roundStarts.length > 0 && this.#roundStarts[0]!.round <= confirmed)
      atUs = this.#roundStarts.shift()!.atUs;
    return atUs;
  }
}
