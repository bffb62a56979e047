import type { NodeId } from '../../../sim/index.ts';
import type { Stored } from '../quorum/stored.ts';

/** A write that a region replicates to the other regions. */
export interface Change {
  readonly kind: 'change';
  readonly origin: NodeId;
  /** Sequence number of the change in its region, starting at 1. */
  readonly number: number;
  readonly stored: Stored;
  /** Increment for a counter, or null if the write replaces the value. */
  readonly adds: number | null;
  /** Causal dependencies as a version vector, or null if causal consistency is off. */
  readonly after: readonly number[] | null;
}

export interface Changes {
  readonly type: 'Changes';
  readonly changes: readonly Change[];
  readonly sentUs: number;
}

export interface HasChanges {
  readonly type: 'HasChanges';
  readonly length: number;
  readonly sentUs: number;
}

/** A region's whole state, as in a state-based CRDT. */
export interface State {
  readonly type: 'State';
  readonly all: readonly Stored[];
  /** The increments of counters, in the order in which the sender applied them. */
  readonly increments: readonly Change[];
  readonly applied: readonly number[];
}

export type RegionMessage = Changes | HasChanges | State;

export const regionMessageTypes: readonly RegionMessage['type'][] = [
  'Changes',
  'HasChanges',
  'State',
];
