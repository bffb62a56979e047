import type { NodeProgram } from '../../sim/index.ts';

/**
 * The style in which the report draws a node's state, for any protocol:
 * - `lead`: decides for others (a leader, a lock holder, a coordinator before its decision).
 * - `bid`: wants to lead (a candidate, a waiter).
 * - `bound`: has made a promise that it cannot withdraw (a prepared participant).
 * - `rest`: follows.
 * - `off`: does not participate.
 */
export type LaneTone = 'lead' | 'bid' | 'bound' | 'rest' | 'off';

/** A JSON value. */
export type LaneValue =
  | null
  | boolean
  | number
  | string
  | readonly LaneValue[]
  | { readonly [name: string]: LaneValue };

/**
 * A node's state as the report draws and lists it. The fields are compared after each of the node's
 * events and stored as diffs; for a list, only the changed tail is stored. Set {@link LOG_FIELD},
 * {@link LOG_FIRST_FIELD} and {@link COMMIT_FIELD} to draw a replicated log.
 */
export interface LaneState {
  readonly tone: LaneTone;
  /** One word for the legend, such as `leader` or `participant`. */
  readonly role: string;
  /** A few characters to draw in the lane, such as `t3` or `x #7`. */
  readonly label: string;
  readonly fields: Readonly<Record<string, LaneValue>>;
  /** Fields that are too long to read in full after every event. */
  readonly lists?: Readonly<Record<string, LaneList>>;
}

/** A list in a node's state. The report reads only the items that may have changed. */
export interface LaneList {
  readonly length: number;
  /** An identity token. While it stays the same object, the list has only been appended to. */
  readonly lineage: object;
  readonly at: (index: number) => LaneValue;
  /**
   * Returns the object that an item is derived from; the same object must yield the same item. This
   * speeds up the full comparison after a restart.
   */
  readonly sourceAt?: (index: number) => object;
}

/** The list of log entries, each a string that starts with its term, such as `3 write x 2`. */
export const LOG_FIELD = 'log';
/** The field with the log index of the first entry in {@link LOG_FIELD}. */
export const LOG_FIRST_FIELD = 'logFirst';
/** The field with the last log index that is known to be committed. */
export const COMMIT_FIELD = 'commitIndex';
/** Followed by a key, it names the field with that key's value in the state machine. */
export const VALUE_FIELD_PREFIX = 'value of ';
/** The fields are read after every event, so further keys are left out. */
export const MAX_VALUE_FIELDS = 8;

/**
 * Reads the state of a running server or client without modifying it. Returns null if there is
 * nothing to show.
 */
export type LaneReader = (
  program: NodeProgram,
  nameOf: (node: number) => string,
) => LaneState | null;
