import { INNER_STATE } from '../../../../sim/engine/inner-state.ts';
import { fact } from '../../../../checker/verdict/fact.ts';
import type { RaftView } from '../observer.ts';
import type { Elections } from './elections.ts';
import type { ViolationReporter } from './violation-reporter.ts';

/** Checks that a read reflects every write that was acknowledged before it arrived (Raft §8). */
export class ReadFreshness {
  highest = 0;
  readonly #reporter: ViolationReporter;
  readonly #elections: Elections;
  /** False if the configuration allows stale reads, in which case they are not violations. */
  readonly #freshReads: boolean;
  #acknowledgedBy = -1;
  #acknowledgedTerm = 0;

  [INNER_STATE](): unknown {
    return [this.#acknowledgedBy, this.#acknowledgedTerm];
  }

  constructor(reporter: ViolationReporter, elections: Elections, freshReads: boolean) {
    this.#reporter = reporter;
    this.#elections = elections;
    this.#freshReads = freshReads;
  }

  acknowledged(node: RaftView, index: number): void {
    if (index <= this.highest) return;
    this.highest = index;
    this.#acknowledgedBy = node.id;
    this.#acknowledgedTerm = node.currentTerm;
  }

  readServed(node: RaftView, key: string, index: number, floor: number, leased: boolean): void {
    if (!this.#freshReads) return;
    if (index < floor)
      this.#reporter.violated(
        'reads-are-fresh',
        [node.id],
        fact`${this.#reporter.name(node.id)} served a stale read of ${key} from index ${index}; index ${floor} was acknowledged to a client before the read arrived.`,
        [
          fact`the latest acknowledgement came from ${this.#acknowledgedBy < 0 ? 'no server' : this.#reporter.name(this.#acknowledgedBy)} in term ${this.#acknowledgedTerm}`,
          fact`${this.#reporter.name(node.id)} is ${node.role} of term ${node.currentTerm}`,
        ],
      );
    if (leased && this.#elections.highestLeaderTerm > node.currentTerm)
      this.#reporter.violated(
        'lease-is-exclusive',
        [node.id],
        fact`${this.#reporter.name(node.id)} served a read of ${key} under its lease for term ${node.currentTerm}, but term ${this.#elections.highestLeaderTerm} already has a leader.`,
        [fact`no other leader may be elected while a lease is valid`],
      );
  }
}
