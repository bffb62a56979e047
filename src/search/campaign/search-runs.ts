import {
  isExperiment,
  PLAN_SEED,
  runInSteps,
  SetupError,
  loadServices,
  isFromSimulation,
  type DeferredScans,
  type Experiment,
  type RunOptions,
  type RunResult,
  type Scenario,
  type World,
  type PackageCache,
} from '../../scenario/index.ts';
import { omit } from '../../util/index.ts';
import { hasViolation } from './signature.ts';

/**
 * Speeds up a search by caching the npm packages that services load. Any run that will be reported
 * is repeated without the cache. Adapters always get new processes, and defer the scans of built-in
 * objects instead.
 */
export class SearchRuns {
  #cache: PackageCache | undefined;
  #deferredScans: DeferredScans | undefined;
  readonly #repeated = new WeakSet<RunResult>();

  /** The hash of a baseline that has yet to be repeated with the cache. */
  #uncheckedHash: string | null = null;
  #runCount = 0;

  get #packages(): PackageCache {
    const { PackageCache } = loadServices();
    return (this.#cache ??= new PackageCache());
  }

  get #scans(): DeferredScans {
    const { DeferredScans } = loadServices();
    return (this.#deferredScans ??= new DeferredScans());
  }

  /** True if two runs had this result's hash, which makes a check of determinism redundant. */
  isRepeated(result: RunResult): boolean {
    return this.#repeated.has(result);
  }

  /** The first call records the clients' requests, which loads the packages for later runs. */
  listExperiments(scenario: Scenario): readonly Experiment[] {
    return loadServices().listExperiments(scenario, this.#packages.prepareFresh);
  }

  /**
   * Runs the baseline of the scenario's plan. If it is the first run, later ones use its packages.
   * @param checksCache Whether to repeat it with cached packages, to find out if they keep state.
   * @param findsFiles Whether to record the files in the stack of each call.
   */
  runBaseline(scenario: Scenario, checksCache: boolean, findsFiles = false): void {
    const options = { sites: true, files: findsFiles };
    const { hash, baseline } = loadServices().recordBaseline(
      scenario,
      PLAN_SEED,
      options,
      this.#packages.prepareFresh,
    );
    loadServices().setBaseline(scenario, baseline, PLAN_SEED);

    if (checksCache) this.#uncheckedHash = hash;
  }

  #repeatBaseline(scenario: Scenario): void {
    const packages = this.#packages;
    try {
      const hash = loadServices().hashBaseline(scenario, PLAN_SEED, packages.prepare);
      if (packages.isUsed) packages.recordFaultFreeComparison(hash === this.#uncheckedHash);
    } catch (error) {
      if (!(error instanceof SetupError)) throw error;
      packages.recordComparison(false);
    } finally {
      this.#uncheckedHash = null;
    }
  }

  /** `matters` returns true for a result that will be reported. */
  *run(
    scenario: Scenario,
    options: RunOptions,
    matters: (result: RunResult) => boolean,
  ): Generator<unknown, RunResult> {
    if (!isFromSimulation(scenario.subject)) return yield* runInSteps(scenario, options);
    if (scenario.subject.adapter !== undefined)
      return yield* this.#runAdapter(scenario, options, matters);
    this.#runCount += 1;
    if (this.#uncheckedHash !== null) {
      // The first result does not wait for the check of the cache.
      if (this.#runCount === 1) return yield* runInSteps(scenario, options);
      this.#repeatBaseline(scenario);
    }
    const packages = this.#packages;
    let found: RunResult;
    try {
      const prepare = (world: World): void => {
        packages.prepare(world);
        options.prepare?.(world);
      };
      found = yield* runInSteps(scenario, {
        ...options,
        ...(isExperiment(scenario, options.seed) ? { prepareAll: packages.prepare } : { prepare }),
      });
    } catch (error) {
      // The state that a package kept from an earlier run can fail the set-up.
      if (!(error instanceof SetupError) || !packages.isUsed) throw error;
      packages.recordComparison(false);
      return yield* runInSteps(scenario, options);
    }
    // Each simulation of an experiment is already compared with a recording that used no cache.
    const needsComparison = packages.needsComparison && found.experiment === undefined;
    if (!packages.isUsed || !(needsComparison || matters(found))) return found;

    // The caller's observers have seen the run. Without them, this one is what a replay gives.
    const fresh = yield* runInSteps(scenario, omit(options, 'prepare'));
    packages.recordComparison(fresh.hash === found.hash);
    if (fresh.hash !== found.hash)
      return options.prepare === undefined ? fresh : yield* runInSteps(scenario, options);
    this.#repeated.add(fresh);
    return fresh;
  }

  /** Runs a seed again on new processes, to check its determinism. */
  *repeat(scenario: Scenario, options: RunOptions): Generator<unknown, RunResult> {
    const isAdapter = scenario.subject.adapter !== undefined;
    const deferred = isAdapter ? yield* this.#runWithDeferredScans(scenario, options) : null;
    return deferred ?? (yield* runInSteps(scenario, options));
  }

  *#runAdapter(
    scenario: Scenario,
    options: RunOptions,
    matters: (result: RunResult) => boolean,
  ): Generator<unknown, RunResult> {
    const found = yield* this.#runWithDeferredScans(scenario, options);
    if (found === null) return yield* runInSteps(scenario, options);
    if (!matters(found) || !hasViolation(found)) return found;

    const unobserved = omit(options, 'prepare');
    const replay = yield* runInSteps(scenario, unobserved);
    if (replay.hash === found.hash) {
      this.#repeated.add(replay);
      return replay;
    }
    // Either the code is non-deterministic, which the caller reports, or the scans missed a change.
    const again = yield* this.#runWithDeferredScans(scenario, unobserved);
    this.#scans.isValid = false;
    return again === null || again.hash === found.hash
      ? yield* runInSteps(scenario, options)
      : found;
  }

  /** Returns null if this run, or an earlier one, has changed a built-in object. */
  *#runWithDeferredScans(
    scenario: Scenario,
    options: RunOptions,
  ): Generator<unknown, RunResult | null> {
    if (!this.#scans.isValid) return null;
    const scans = this.#scans;
    const prepare = (world: World): void => {
      scans.prepare(world);
      options.prepare?.(world);
    };
    try {
      const result = yield* runInSteps(scenario, { ...options, prepare });
      return scans.isValid ? result : null;
    } catch (error) {
      if (scans.isValid) throw error;
      return null;
    }
  }
}
