import type { SearchRuns } from '../../search/campaign/search-runs.ts';
import { DeferredScans } from '../lifecycle/deferred-scans.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';
import type { RunOptions } from '../../scenario/run/run-options.ts';
import { runInSteps } from '../../scenario/runner/run.ts';
import { hasViolation } from '../../search/campaign/signature.ts';
import { omit } from '../../util/index.ts';
import { World } from '../../scenario/run/world.ts';

/** Speeds up a search by deferring the scans of built-in objects. Every run gets new processes. */
export class AdapterRuns implements SearchRuns {
  readonly #scans = new DeferredScans();
  readonly #repeated = new WeakSet<RunResult>();

  isRepeated(result: RunResult): boolean {
    return this.#repeated.has(result);
  }

  *repeat(scenario: Scenario, options: RunOptions): Generator<unknown, RunResult> {
    const deferred = yield* this.#runWithDeferredScans(scenario, options);
    return deferred ?? (yield* runInSteps(scenario, options));
  }

  *run(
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
