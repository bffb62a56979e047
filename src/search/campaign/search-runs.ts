import {
  runInSteps,
  type Experiment,
  type RunOptions,
  type RunResult,
  type Scenario,
} from '../../scenario/index.ts';

/** Makes one run, without shortcuts. */
export type Executor = (scenario: Scenario, options: RunOptions) => Generator<unknown, RunResult>;

/** Makes the runs of one search. It may take shortcuts, except in a run that will be reported. */
export interface SearchRuns {
  /** `matters` returns true for a result that will be reported. */
  run(
    scenario: Scenario,
    options: RunOptions,
    matters: (result: RunResult) => boolean,
  ): Generator<unknown, RunResult>;
  /** Runs a seed again, to check its determinism. By default it takes no shortcut. */
  repeat?(scenario: Scenario, options: RunOptions): Generator<unknown, RunResult>;
  /** True if two runs had this result's hash, which makes a check of determinism redundant. */
  isRepeated?(result: RunResult): boolean;
  /** Prepares the experiments of the subject's planner, and lists them. */
  listExperiments?(scenario: Scenario): readonly Experiment[];
  /**
   * Runs the baseline of the subject's planner.
   * @param checksShortcuts Whether to repeat it with the shortcuts, to find out if they are safe.
   * @param findsFiles Whether to record the files in the stack of each call.
   */
  runBaseline?(scenario: Scenario, checksShortcuts: boolean, findsFiles: boolean): void;
}

export const PLAIN_RUNS: SearchRuns = { run: runInSteps };

export function finishRun<Result>(steps: Generator<unknown, Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
