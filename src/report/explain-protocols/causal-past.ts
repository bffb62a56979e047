// Overview: Explains a violation of a protocol by the steps that led to it. `light-cone.ts` finds
// the rows that happened before it, and `actions.ts` groups them into what each node did.
// `citations.ts` finds the actions that the violation mentions, and `departure.ts` the one in which
// the correct code acts differently. In users' code, `follow-value.ts` follows the wrong value
// instead. `select-actions.ts` adds a few by the violation's subject, and `describe-action.ts` words them.
// The choice is a heuristic, but each step states only what the run recorded.

import type { Fact } from '../../checker/index.ts';

/** The events that led to a violation, as plain data for the terminal, the report and the lesson. */
export interface CausalPast {
  /** The name of the violated property. */
  readonly property: string;
  /** In the order of the trace. The violation itself is not a step. */
  readonly steps: readonly PastStep[];
  /** The ids of the faults that can have influenced the violation, the most relevant first. */
  readonly faults: readonly string[];
}

export interface PastStep {
  /** The index of the trace row. */
  readonly row: number;
  readonly timeUs: number;
  readonly nodes: readonly string[];
  readonly text: Fact;
  /** 0 for the step that says most about the violation. Stored reports may lack it. */
  readonly rank?: number;
  /** Set on at most one step: the one in which the run went wrong, as far as the trace shows. */
  readonly isDeciding?: true;
  /** Set if the step is the effect of a fault. */
  readonly isFault?: true;
  /** Set if the step is the start of a fault. */
  readonly faultId?: string;
  /** Set if the run leaves the correct code in this step. These are the parts of `text`. */
  readonly departure?: { readonly shared: Fact; readonly actual: Fact; readonly correct: Fact };
}

/** A longer run gets no steps, and should be shrunk first. */
export const MAX_PAST_EVENTS = 100_000;

export interface RecordedMark {
  /** Its own trace row, or for an on-demand mark the row before it. */
  readonly row: number;
  readonly node: number;
  readonly name: string;
  readonly detail: Readonly<Record<string, unknown>>;
}

/** Something that a node did, for which the trace has no row, or only TCP packets. */
export interface Note {
  /** A trace row of the same event. */
  readonly row: number;
  readonly node: number;
  readonly role: 'input' | 'told' | 'output';
  readonly text: Fact;
  /** Notes of one shape differ only in their nodes and values. */
  readonly shape: string;
  /** The keys, ids and other values that it concerns. */
  readonly data: unknown;
  /** The sender of a command. */
  readonly peer?: number;
  /** Set for a command that can change a server's data. */
  readonly isWrite?: boolean;
  /** Set for a message that was late. */
  readonly isIrregular?: boolean;
}
