import type { Anomaly as StatedAnomaly, Fact } from '../verdict/fact.ts';

/** Anomalies that are detected directly, without a search for dependency cycles. */
export type DirectAnomaly =
  | 'G1a'
  | 'G1b'
  | 'G1c'
  | 'internal'
  | 'lost-update'
  | 'fractured-read'
  | 'dirty-update'
  | 'duplicate-elements'
  | 'incompatible-order'
  | 'garbage-read';

type CycleShape = 'G0' | 'G1c' | 'G-single' | 'G-nonadjacent' | 'G2-item';

/**
 * Anomaly names from Adya (1999) and Elle (Kingsbury and Alvaro, VLDB 2020). A cycle that needs
 * process or real-time edges has the suffix `-process` or `-realtime`.
 */
export type AnomalyName = DirectAnomaly | CycleShape | `${CycleShape}-${'process' | 'realtime'}`;

/** Common names for special cases. `toHaveAnomaly` accepts them as well as the formal names. */
export type AnomalyAlias =
  | 'write-skew'
  | 'long-fork'
  | 'read-skew'
  | 'dirty-read'
  | 'circular-information-flow'
  /**
   * A read of the transaction's own later write, or of a transaction that started after the reader
   * completed.
   */
  | 'future-read'
  | 'stale-read'
  | 'lost-append';

export interface Anomaly {
  readonly name: AnomalyName;
  readonly aliases: readonly AnomalyAlias[];
  /** Indices of the operations involved. */
  readonly operations: readonly number[];
  readonly sentence: string;
  readonly because: readonly string[];
  /** The summary as structured data. Its `kind` is the most common name of the anomaly. */
  readonly anomaly: StatedAnomaly;
  readonly reasons: readonly Fact[];
}

/** The rule that each non-cycle anomaly violates. */
export const BROKEN_RULE: Readonly<Record<DirectAnomaly, string>> = {
  G1a: 'An aborted transaction has no effect, so no transaction may read its writes.',
  G1b: "Other transactions may read only a transaction's final write to a key, not an intermediate one.",
  G1c: 'A read cannot return a value that its own transaction writes later.',
  internal:
    'Within a transaction, a read must return what that transaction last read from or wrote to the key.',
  'lost-update':
    'Only one update can directly follow a version. The other transaction should have read that update.',
  'fractured-read':
    'A transaction that sees one write of another transaction must see all of them.',
  'dirty-update': 'A committed version must not include the write of an aborted transaction.',
  'duplicate-elements': 'Each element is appended once, so it can occur only once in the list.',
  'incompatible-order':
    'Appends add to the end of a list in program order, so of any two reads of the list, one must be a prefix of the other.',
  'garbage-read':
    'A read must return the initial value or a written value. If the value existed before the first operation, pass it with ' +
    '--initial (initial in the library).',
};
