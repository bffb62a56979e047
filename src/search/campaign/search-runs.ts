import { runInSteps, type RunOptions } from '../../scenario/run/run.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { KeptPackages } from '../../scenario/run/kept-packages.ts';

/** Runs of a search, in which services keep their installed packages; what the search tells of comes from a run that loads them anew. */
export class SearchRuns {
  readonly #packages = new KeptPackages();

  /** `matters`: whether this run will be told of. */
  *run(
    scenario: Scenario,
    options: RunOptions,
    matters: (result: RunResult) => boolean,
  ): Generator<unknown, RunResult> {
    const packages = this.#packages;
    const found = yield* runInSteps(scenario, {
      ...options,
      prepare: (world) => {
        packages.prepare(world);
        options.prepare?.(world);
      },
    });
    if (!packages.areUsed || !(packages.areUnproved || matters(found))) return found;
    const anew = yield* runInSteps(scenario, options);
    packages.compared(anew.hash === found.hash);
    return anew;
  }
}
