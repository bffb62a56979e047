import type { Proposal, Value } from './value.ts';

/** A record in a server's write-ahead log. */
export type PaxosRecord =
  | { readonly kind: 'promised'; readonly ballot: number }
  | ({ readonly kind: 'accepted' } & Proposal)
  /**
   * Synced only with the next promise or acceptance, because a server can relearn it from its
   * peers.
   */
  | { readonly kind: 'learned'; readonly slot: number; readonly value: Value };

/**
 * In-memory acceptor state for all slots. The caller must persist each change before it sends the
 * response (Lamport 2001, §2.5).
 */
export class Acceptor {
  /** One promise covers all slots, because a leader runs phase 1 for all of them at once. */
  promised = 0;
  /** The highest-numbered accepted proposal of each slot. */
  readonly accepted: (Proposal | undefined)[] = [];

  /**
   * Replaced whenever an existing slot changes, so that readers of only the new tail know to
   * reread.
   */
  lineage: object = {};

  /**
   * Phase 1b: "a number greater than that of any prepare request to which it has already
   * responded".
   */
  mayPromise(ballot: number): boolean {
    return ballot > this.promised;
  }

  /** P1a: "iff it has not responded to a prepare request having a number greater". */
  mayAccept(ballot: number): boolean {
    return ballot >= this.promised;
  }

  promise(ballot: number): void {
    this.promised = Math.max(this.promised, ballot);
  }

  accept(proposal: Proposal): void {
    this.promise(proposal.ballot);
    if (proposal.slot < this.accepted.length) this.lineage = {};
    this.accepted[proposal.slot] = proposal;
  }

  /** Returns the accepted proposals from `slot` onward, for the phase 1b response. */
  acceptedFrom(slot: number): readonly Proposal[] {
    return this.accepted.slice(slot).filter((proposal) => proposal !== undefined);
  }
}
