import type { Scenario } from '../model/scenario.ts';
import type { RunOptions } from './run-options.ts';
import type { RunResult } from './run-result.ts';
import type { World } from './world.ts';

/** The next step of a run: more events, or the final checks, which can block for a long time. */
export type NextStep = 'events' | 'verdicts';

/** A further run that a check needs for its verdict on a finished one. */
export interface FollowUpRun {
  readonly options: RunOptions;
  /** Defaults to the scenario of the finished run. */
  readonly scenario?: Scenario;
  /** Called between batches of events. The run is abandoned once it returns true. */
  readonly isDecided?: (world: World) => boolean;
}

/**
 * A check that yields the runs it needs, and receives the world of each at its end. It receives null
 * if the run could not be made, which happens if the body of a `simTest()` throws before it.
 */
export type FollowUps<Result = RunResult> = Generator<FollowUpRun, Result, World | null>;
