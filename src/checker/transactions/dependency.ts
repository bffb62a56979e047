import type { Anomaly } from './anomaly.ts';
import type { Transaction } from './transaction.ts';

/**
 * An edge of the dependency graph (Adya 1999).
 *
 * - `ww`: `to` installed a later version than `from`.
 * - `wr`: `to` read the version that `from` wrote.
 * - `rw` (anti-dependency): `to` installed a version later than the one that `from` read.
 * - `process`, `realtime`: `to` started after `from` completed, in the same process or in any.
 */
export interface Dependency {
  readonly from: number;
  readonly to: number;
  readonly type: DependencyType;
  /**
   * The value code of the key. It is NOTHING for process and real-time edges, as are the two
   * versions.
   */
  readonly key: number;
  /**
   * The earlier version: the one that `from` wrote (ww, wr) or read (rw). NOTHING stands for the
   * initial version.
   */
  readonly earlier: number;
  /** The later version. For a wr edge it equals `earlier`. */
  readonly later: number;
  /** The path that forces this version order, if no single read shows it. */
  readonly because?: readonly Dependency[];
  /**
   * The read that forces this order under atomic visibility: `reader` saw `from` on another key,
   * and read the later version of this one.
   */
  readonly seen?: { readonly reader: number; readonly key: number; readonly value: number };
}

export type DependencyType = 'ww' | 'wr' | 'rw' | 'process' | 'realtime';

/** Marks a missing key or value. No value code is -1. */
export const NOTHING = -1;

/** A dependency graph. Its nodes are the transactions, followed by auxiliary nodes. */
export interface DependencyGraph {
  readonly transactions: readonly Transaction[];
  readonly auxiliaryNodes: number;
  readonly edges: readonly Dependency[];
}

/**
 * Everything inferred from a transactional history: the dependency graph, the unknown version
 * orders and the direct anomalies.
 */
export interface Dependencies {
  /**
   * The committed transactions, and those with an unknown outcome whose writes were read. Edges use
   * indices into this list.
   */
  readonly transactions: readonly Transaction[];
  /**
   * The number of auxiliary nodes, which are numbered after the transactions. A path through one
   * stands for an edge between two transactions, and replaces a quadratic number of direct edges.
   */
  readonly auxiliaryNodes: number;
  readonly edges: readonly Dependency[];
  /** The keys whose version order is not fully known. */
  readonly open: readonly OpenVersions[];
  /**
   * The version orders that atomic visibility (read atomic) forces, in addition to the ww and wr
   * edges.
   */
  readonly atomicEdges: readonly Dependency[];
  /** The anomalies that are not cycles. */
  readonly anomalies: readonly Anomaly[];
}

/**
 * The versions of one key whose order is not fully known, and their readers. The known part of the
 * order is also in the edges.
 */
export interface OpenVersions {
  readonly key: number;
  /** The transaction that wrote each version. */
  readonly writers: readonly number[];
  /** The value of each version. For a list, it is the writer's first append that was never read. */
  readonly values: readonly number[];
  /**
   * The reads of these versions: transaction `readers[i]` read the version with index `read[i]`.
   */
  readonly readers: readonly number[];
  readonly read: readonly number[];
}
