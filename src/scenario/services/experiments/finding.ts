import type { Call } from '../../../sim/index.ts';
import type { Outcome, Reference } from './trial-runner.ts';
import type { Comparison, Part } from './compare.ts';
import type { Sample } from './recording.ts';

/** The steps and the result of an experiment, which `explain.ts` turns into a violation. */
export interface Finding {
  /** The steps, in the past tense. */
  readonly description: string;
  readonly samples: readonly Sample[];
  readonly outcome: Outcome;
  /** The serial trials to show beside it. */
  readonly references: readonly Reference[];
  readonly comparison: Comparison;
  /** The call at which the request was paused or interrupted. */
  readonly call: Call | null;
  /** Null if a serial trial explains the outcome. */
  readonly difference: Difference | null;
}

export interface Difference {
  /** A note does not fail the run. */
  readonly severity: 'failure' | 'note';
  /** The end of a sentence: "both succeeded, although only one does in each serial order". */
  readonly summary: string;
  /** Tells apart the failures of one interrupted write, which have different causes. */
  readonly effect?: 'repeated' | 'lost' | 'partial';
  readonly places: readonly (readonly [Part, string])[];
}

/** Lists the places in which the outcome differs from the reference that is closest to it. */
export function listClosestDifferences(
  comparison: Comparison,
  outcome: Outcome,
  references: readonly Reference[],
  parts: readonly Part[],
): Difference['places'] {
  const all = references.map((one) => comparison.listDifferences(outcome, one, parts));
  return all.sort((one, other) => one.length - other.length)[0] ?? [];
}

export function quoteCall({ pattern, site }: Call): string {
  const MAX_LENGTH = 60;
  const text = pattern.length > MAX_LENGTH ? `${pattern.slice(0, MAX_LENGTH - 3)}...` : pattern;
  return `\`${text}\`${site === null ? '' : ` at ${site}`}`;
}
