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
 * split into a `request` and a `response`. A `process` step is an exit or a restart.
 */
type StepKind =
  | 'call'
  | 'request'
  | 'response'
  | 'fault'
  | 'process'
  | 'log'
  | 'file'
  | 'operation';

/** One row of the sequence diagram. */
export interface StoryStep {
  readonly kind: StepKind;
  readonly timeUs: number;
  readonly event: number;
  /** The index of the trace row. */
  readonly row: number;
  /** The sender and the receiver of a message, or else the nodes concerned. */
  readonly nodes: readonly string[];
  readonly text: string;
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
