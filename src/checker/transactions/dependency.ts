import type { Anomaly } from './anomaly.ts';
import type { Transaction } from './transaction.ts';

/**
 * An edge between two transactions: `ww` the second installed a later version, `wr` it read the first's version, `rw` it
 * installed a version that the first missed; `process` and `realtime`: it began after the first had ended, in the same
 * session or anywhere.
 */
export interface Dependency {
  readonly from: number;
  readonly to: number;
  readonly type: DependencyType;
  /** Codes of the key and of the two versions; NOTHING for process and realtime edges. */
  readonly key: number;
  /** The version that came first: what the first wrote (ww, wr) or read (rw; NOTHING for the initial version). */
  readonly earlier: number;
  /** The version that came second, or again the first for wr. */
  readonly later: number;
  /** Why the versions have this order when neither the values nor a single read tell. */
  readonly because?: readonly Dependency[];
  /** Why they have it under atomic visibility: who saw the first transaction by another key, and read the later version. */
  readonly seen?: { readonly reader: number; readonly key: number; readonly value: number };
}

export type DependencyType = 'ww' | 'wr' | 'rw' | 'process' | 'realtime';

/** No key, no value: value codes are never -1. */
export const NOTHING = -1;

/** Transactions, the joints after them, and the known dependencies. */
export interface DependencyGraph {
  readonly transactions: readonly Transaction[];
  readonly joints: number;
  readonly edges: readonly Dependency[];
}

/** What a history of transactions tells: which took part, and in which order versions were installed and read. */
export interface Dependencies {
  /** Committed transactions, and unknown ones of which something was read. Edges use indices into this list. */
  readonly transactions: readonly Transaction[];
  /** Nodes after the transactions: an edge into one of them and one out of it are an edge between two transactions. */
  readonly joints: number;
  readonly edges: readonly Dependency[];
  /** Keys of which the history does not tell all of the order of versions. */
  readonly open: readonly OpenVersions[];
  /** Orders that atomic visibility (read atomic) forces on top of ww and wr. */
  readonly atomicEdges: readonly Dependency[];
  /** Contradictions that are no cycles. */
  readonly anomalies: readonly Anomaly[];
}

/** Versions of one key, and who read them; those whose order is known are among the edges, too. */
export interface OpenVersions {
  readonly key: number;
  /** One transaction per version. */
  readonly writers: readonly number[];
  /** What each left behind; for lists, the first of its appends that nobody read. */
  readonly values: readonly number[];
  /** Reads of these versions: the reader, and the place of the version it read. */
  readonly readers: readonly number[];
  readonly read: readonly number[];
}
