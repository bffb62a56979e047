import type { Executor, SearchRuns } from '../../search/campaign/search-runs.ts';
import { PackageCache } from '../lifecycle/package-cache.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';
import type { Experiment } from '../../scenario/model/experiment.ts';
import { recordBaseline, setBaseline, hashBaseline } from '../auto/baseline.ts';
import { PLAN_SEED, isExperiment } from '../../scenario/model/run-name.ts';
import { SetupError } from '../../scenario/run/setup-error.ts';
import type { RunOptions } from '../../scenario/run/run-options.ts';
import { runInSteps } from '../../scenario/runner/run.ts';
import { World } from '../../scenario/run/world.ts';
import { omit } from '../../util/index.ts';
import { listExperiments } from '../experiments/plan-experiments.ts';

/**
 * Speeds up a search by caching the npm packages that services load. Any run that will be reported
 * is repeated without the cache.
 */
export class CachedPackageRuns implements SearchRuns {
  readonly #packages = new PackageCache();
  readonly #repeated = new WeakSet<RunResult>();
  /** The hash of a baseline that has yet to be repeated with the cache. */
  #uncheckedHash: string | null = null;
  #runCount = 0;
  readonly #execute: Executor;

  constructor(execute: Executor = runInSteps) {
    this.#execute = execute;
  }

  isRepeated(result: RunResult): boolean {
    return this.#repeated.has(result);
  }

  /** The first call records the clients' requests, which loads the packages for later runs. */
  listExperiments(scenario: Scenario): readonly Experiment[] {
    return listExperiments(scenario, this.#packages.prepareFresh);
  }

  /**
   * Runs the baseline of the scenario's plan. If it is the first run, later ones use its packages.
   * @param checksCache Whether to repeat it with cached packages, to find out if they keep state.
   * @param findsFiles Whether to record the files in the stack of each call.
   */
  runBaseline(scenario: Scenario, checksCache: boolean, findsFiles = false): void {
    const options = { sites: true, files: findsFiles };
    const { hash, baseline } = recordBaseline(
      scenario,
      PLAN_SEED,
      options,
      this.#packages.prepareFresh,
    );
    setBaseline(scenario, baseline, PLAN_SEED);

    if (checksCache) this.#uncheckedHash = hash;
  }

  #repeatBaseline(scenario: Scenario): void {
    const packages = this.#packages;
    try {
      const hash = hashBaseline(scenario, PLAN_SEED, packages.prepare);
      if (packages.isUsed) packages.recordFaultFreeComparison(hash === this.#uncheckedHash);
    } catch (error) {
      if (!(error instanceof SetupError)) throw error;
      packages.recordComparison(false);
    } finally {
      this.#uncheckedHash = null;
    }
  }

  *run(
    scenario: Scenario,
    options: RunOptions,
    matters: (result: RunResult) => boolean,
  ): Generator<unknown, RunResult> {
    this.#runCount += 1;
    if (this.#uncheckedHash !== null) {
      // The first result does not wait for the check of the cache.
      if (this.#runCount === 1) return yield* this.#execute(scenario, options);
      this.#repeatBaseline(scenario);
    }
    const packages = this.#packages;
    let found: RunResult;
    try {
      const prepare = (world: World): void => {
        packages.prepare(world);
        options.prepare?.(world);
      };
      found = yield* this.#execute(scenario, {
        ...options,
        ...(isExperiment(scenario, options.seed) ? { prepareAll: packages.prepare } : { prepare }),
      });
    } catch (error) {
      // The state that a package kept from an earlier run can fail the set-up.
      if (!(error instanceof SetupError) || !packages.isUsed) throw error;
      packages.recordComparison(false);
      return yield* this.#execute(scenario, options);
    }
    // Each simulation of an experiment is already compared with a recording that used no cache.
    const needsComparison = packages.needsComparison && found.experiment === undefined;
    if (!packages.isUsed || !(needsComparison || matters(found))) return found;

    // The caller's observers have seen the run. Without them, this one is what a replay gives.
    const fresh = yield* this.#execute(scenario, omit(options, 'prepare'));
    packages.recordComparison(fresh.hash === found.hash);
    if (fresh.hash !== found.hash)
      return options.prepare === undefined ? fresh : yield* this.#execute(scenario, options);
    this.#repeated.add(fresh);
    return fresh;
  }
}
