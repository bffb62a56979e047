import type { EndedRun } from '../../protocols/index.ts';
import type { PropertyResult } from './run-result.ts';

/** The first violation of a rule in a `simulate()` run, and when it happened. */
export interface BrokenInvariant {
  readonly name: string;
  readonly sentence: string;
  readonly event: number;
  readonly timeUs: number;
}

/** The result of `simulate()`. Pass it to `evaluate()` for the verdicts. */
export interface SimulatedRun extends EndedRun {
  /** The nodes' names, by id. */
  readonly nodes: readonly string[];
  /** The names of the `always` and `eventually` rules. */
  readonly always: readonly string[];
  /** The first rule that was violated, or null. */
  readonly broken: BrokenInvariant | null;
  /** The verdict on each property. Missing while the run is still being checked. @internal */
  readonly verdicts?: readonly PropertyResult[];
}
