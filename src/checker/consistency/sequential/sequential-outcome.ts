import type { Execution } from '../causal/reads-from.ts';
import type { Violation } from '../causal/violation.ts';

export type SequentialOutcome =
  | {
      readonly verdict: 'holds';
      readonly procedure: string;
      /** Operation indices in a valid sequential order. */
      readonly order: readonly number[];
    }
  | {
      readonly verdict: 'violated';
      readonly procedure: string;
      /**
       * Undefined if an exhaustive search refuted the history, because that yields no single chain
       * of reasons.
       */
      readonly proof: { readonly execution: Execution; readonly violation: Violation } | undefined;
    }
  | { readonly verdict: 'inconclusive'; readonly procedure: string; readonly reason: string };

/** Describes a search that ran out of budget: its progress and what the user can try. */
export function describeExhaustedBudget(
  { states, longest }: { states: number; longest: number },
  { steps, processes }: { steps: number; processes: number },
): string {
  return (
    `the search budget ran out after ${states} dead-end states; the longest attempt ordered ${longest} of ${steps} operations from ` +
    `${processes} processes. Raise --budget (in the library: memoryBudget.searchStates), use fewer concurrent processes, or write each value only once.`
  );
}
