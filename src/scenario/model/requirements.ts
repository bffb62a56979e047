/** An event that must occur between `atLeast` and `atMost` times, inclusive. */
export interface RequiredEvent {
  /** The description for messages: `mark leader at e`. */
  readonly text: string;
  readonly kind: 'mark' | 'sent' | 'delivered';
  /** The mark's name or the message's type. */
  readonly name: string;
  /** The node that emits the mark or sends the message. Null matches any node. */
  readonly node: string | null;
  /** The receiver of the message. Null matches any node. */
  readonly to: string | null;
  /** Field values that the mark or the message must have. */
  readonly where: Readonly<Record<string, unknown>>;
  readonly atLeast: number;
  readonly atMost: number;
  /** Whether a run prints each occurrence, or only the first. */
  readonly printsEach?: boolean;
}

/**
 * The required outcome of a scripted operation. `unanswered` means that it is still pending at the
 * end of the run.
 */
export type RequiredOutcome =
  | { readonly type: 'ok' | 'fail' | 'info' | 'unanswered' }
  /** The operation must succeed and return this value. */
  | { readonly type: 'ok'; readonly answer: unknown };

/** Inclusive bounds for a metric, in the metric's unit. */
export interface RequiredMetric {
  readonly atLeast: number;
  readonly atMost: number;
  /** Set if the bounds were written as durations, which only suit a metric that is a time. */
  readonly isTime?: true;
  /** Set if the bounds were written as percentages. */
  readonly isPercent?: true;
}

/** The compiled `require` section: the evidence that a run shows what its scenario claims. */
export interface Requirements {
  /** The required outcomes, by script step id. */
  readonly outcomes: Readonly<Record<string, RequiredOutcome>>;
  readonly events: readonly RequiredEvent[];
  /** The required prefix of each server's state description at the end of the fault phase. */
  readonly states: Readonly<Record<string, string>>;
  /** The bounds, by metric name. These metrics are printed with the result. */
  readonly figures: Readonly<Record<string, RequiredMetric>>;
}
