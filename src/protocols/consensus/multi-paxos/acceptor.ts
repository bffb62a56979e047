import type { Proposal, Value } from './value.ts';

/** What a server has on its disk. */
export type PaxosRecord =
  | { readonly kind: 'promised'; readonly ballot: number }
  | ({ readonly kind: 'accepted' } & Proposal)
  /** Written along with the next promise or acceptance: whoever lacks it can ask others. */
  | { readonly kind: 'learned'; readonly slot: number; readonly value: Value };

/**
 * An acceptor of all slots, in memory and without time. What a method changes must be on disk before it is said
 * (Lamport 2001, §2.5).
 */
export class Acceptor {
  /** One promise for all slots: who leads does phase 1 for all of them at once. */
  promised = 0;
  /** By slot: the highest-numbered proposal accepted there. */
  readonly accepted: (Proposal | undefined)[] = [];

  /** Another object as soon as a slot in the middle has changed: for whoever reads only the end. */
  lineage: object = {};

  /** Phase 1b: "a number greater than that of any prepare request to which it has already responded". */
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

  /** What phase 1b tells: only slots in which something was accepted. */
  acceptedFrom(slot: number): readonly Proposal[] {
    return this.accepted.slice(slot).filter((proposal) => proposal !== undefined);
  }
}
