// Overview: Decides causal consistency for transactions (Biswas and Enea, OOPSLA 2019) and for sets.
// observe-transactions.ts and observe-sets.ts reduce a history to the types of this file: who wrote
// each key, and whose writes each read returned. causal-pass.ts checks the reads against the causal
// past, source-search.ts chooses a writer where several fit, and proof.ts explains a violation.

import type { Anomaly, Fact } from '../../verdict/fact.ts';
import type { ClientInterval } from '../client-order.ts';

/** The source of a read that returned the initial state. */
export const INITIAL = -1;

/** An external read. Writers are indices into the list of observations. */
export interface Read {
  /**
   * A register returns one visible write. A set returns all of them, and a list returns all of them
   * in commit order.
   */
  readonly type: 'register' | 'set' | 'list';
  readonly key: number;
  /** For a register, the writers of which any one explains the result. Otherwise, all that it saw. */
  readonly writers: readonly number[];
}

/** A transaction or an operation that may have taken effect. */
export interface Observation extends ClientInterval {
  /** The index in the history. */
  readonly operation: number;
  readonly writtenKeys: readonly number[];
  readonly reads: readonly Read[];
}

export interface Proof {
  /** Indices in the history. */
  readonly operations: readonly number[];
  readonly anomaly: Anomaly;
  readonly reasons: readonly Fact[];
}

export interface ObservedHistory {
  readonly observations: readonly Observation[];
  /** A result that no order can explain, such as a value that was never written. */
  readonly misread: Proof | undefined;
  /** Names a write by a noun phrase, such as `the append of 3 to x`. */
  readonly describeWrite: (operation: number, key: number) => string;
}

export const isAmbiguous = ({ type, writers }: Read): boolean =>
  type === 'register' && writers.length > 1;

/** Keeps only what some operations say about each other, so a violation is one of the whole too. */
export function restrict(
  all: readonly Observation[],
  operations: ReadonlySet<number>,
): Observation[] {
  const kept = [...all.keys()].filter((id) => operations.has(all[id]!.operation));
  const renumbered = new Map(kept.map((id, index) => [id, index])).set(INITIAL, INITIAL);
  const restrictRead = (read: Read): Read[] => {
    const writers = read.writers.flatMap((writer) => renumbered.get(writer) ?? []);
    const isUnknown = read.type === 'register' && writers.length < read.writers.length;
    return isUnknown ? [] : [{ ...read, writers }];
  };
  return kept.map((id) => ({ ...all[id]!, reads: all[id]!.reads.flatMap(restrictRead) }));
}
