import type { FactOrText } from '../../util/index.ts';

/** A failure of a run with services, as plain data for the terminal, the HTML report and JSON. */
export interface FailureStory {
  /** The name of the violated property. */
  readonly property: string;
  /** The violation in one sentence. An error message keeps its line breaks. */
  readonly headline: string;
  /** The `error.cause` chain and the stack frames of an uncaught exception. */
  readonly error: readonly string[];
  /** The decisive event, or that none was identified, and related facts. Calls are quoted in backticks. */
  readonly why: readonly string[];
  /** The ids and values that were followed through the calls. */
  readonly values: readonly string[];
  /** The names of the nodes that take part, in the order of the diagram's columns. */
  readonly participants: readonly string[];
  readonly steps: readonly StoryStep[];
  /** The lines of the user's code that the steps refer to. */
  readonly sources: readonly SourceLine[];
  /** The remaining reasons of the violation. */
  readonly evidence: readonly string[];
}

/**
 * A `call` is a request together with its result. If other steps happen while it is open, it is
 * split into a `request` and a `response`. A `process` step is an exit or a restart. An `action` is
 * the work of a protocol's node in one event.
 */
type StepKind =
  | 'call'
  | 'request'
  | 'response'
  | 'fault'
  | 'process'
  | 'log'
  | 'file'
  | 'operation'
  | 'action';

/** One step of a failure. The text of a protocol's step is data, so that a page can translate it. */
export interface StoryStep<Text extends FactOrText = string> {
  readonly kind: StepKind;
  readonly timeUs: number;
  readonly event: number;
  /** The index of the trace row. */
  readonly row: number;
  /** The sender and the receiver of a message, or else the nodes concerned. */
  readonly nodes: readonly string[];
  readonly text: Text;
  /** The text is a database query, which is shown in full if there is room. */
  readonly isQuery?: boolean;
  /** The response of a `call`, or what happened in its place. */
  readonly result?: string;
  /** A `lost` message did not arrive. An `unanswered` call arrived, but its response did not. */
  readonly problem?: 'error' | 'lost' | 'unanswered';
  /** The index of the history operation that the step belongs to. */
  readonly operation?: number;
  /** A letter for the request that the step belongs to, if requests overlap on one service. */
  readonly request?: string;
  /** The user's source line, such as `orders.ts:41`. */
  readonly site?: string;
  /** Each line that sent, wrote or replied in this step, followed by its caller. */
  readonly origins?: readonly (readonly string[])[];
  /** 0 for the step that says most about the violation. */
  readonly rank?: number;
  /** Set if no check failed in a rerun without the fault, operation or received message of this step. */
  readonly isRequired?: true;
  /** Set if the run leaves the correct code in this step, and that bears on the violation. */
  readonly isDeciding?: true;
  /** Set if the run leaves the correct code in this step. These are the parts of `text`. */
  readonly departure?: { readonly shared: Text; readonly actual: Text; readonly correct: Text };
  /** Set if the step is the start of a fault. */
  readonly faultId?: string;
  /** Set if the step stands for several equal ones. */
  readonly repeats?: { readonly count: number; readonly untilUs: number };
  /** The participants that are down after this step. */
  readonly down: readonly string[];
}

export interface SourceLine {
  readonly site: string;
  /** Empty if the file cannot be read. */
  readonly text: string;
}
