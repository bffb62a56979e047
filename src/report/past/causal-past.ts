import type { Fact } from '../../checker/index.ts';

/** The events that led to a violation, as plain data for the terminal, the report and the lesson. */
export interface CausalPast {
  /** The stored name of the violated property. */
  readonly property: string;
  /** In the order of the trace. The violation itself is not a step. */
  readonly steps: readonly PastStep[];
  /** The ids of the faults that can have influenced the violation. */
  readonly faults: readonly string[];
}

export interface PastStep {
  /** The index of the trace row. */
  readonly row: number;
  readonly timeUs: number;
  readonly nodes: readonly string[];
  readonly text: Fact;
  /** Set if the step is the effect of a fault. */
  readonly isFault?: true;
}
