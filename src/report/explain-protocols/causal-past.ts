// Overview: Explains a violation of a protocol or an adapter by the steps that led to it.
// `light-cone.ts` finds the rows that happened before it, `actions.ts` groups them into what each
// node did, and `transfers.ts` pairs sends with receipts. `find-needs.ts` reruns the failure without
// each fault, operation and message (`omissions.ts`). `select-actions.ts` shows those that matter,
// with what the violation cites (`citations.ts`) and the action in which the correct code acts
// differently (`departure.ts`). `create-steps.ts` words them.
// A step states only what the run recorded, and calls something required only after a rerun.

import type { Fact } from '../../checker/index.ts';
import type { SourceLine, StoryStep } from '../../scenario/index.ts';
import type { FileAct, SocketAct } from '../../sim/index.ts';

/** The events that led to a violation, as plain data for the terminal, the report and the lesson. */
export interface CausalPast {
  /** The name of the violated property. */
  readonly property: string;
  /** In the order of the trace. The violation itself is not a step. */
  readonly steps: readonly StoryStep<Fact>[];
  /** The steps with a lower `rank` than this are the causes, and the others their context. */
  readonly essential?: number;
  /** The ids of the faults that can have influenced the violation, the most relevant first. */
  readonly faults: readonly string[];
  /** Findings that reruns have confirmed. */
  readonly why?: readonly Fact[];
  readonly sources?: readonly SourceLine[];
  /** The number of faults, operations and messages for which the reruns did not suffice. */
  readonly untested?: number;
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

/** Something that the user's code did, with what the trace lacks. */
export interface CodeAct<Act = FileAct | SocketAct | Told | Sent> {
  /** The latest trace row at that moment. */
  readonly row: number;
  readonly node: number;
  /** The user's lines, the innermost first. */
  readonly lines: readonly string[];
  /** Set if the lines were not running, and only started the work that led here. */
  readonly isIndirect?: boolean;
  readonly act: Act;
}

interface Told {
  readonly kind: 'told';
  readonly text: Fact;
}

/** The message of the row. */
interface Sent {
  readonly kind: 'send';
}
