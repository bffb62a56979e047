import {
  runInSteps,
  type RunOptions,
  type RunResult,
  type Scenario,
  type World,
} from '../../scenario/index.ts';
import { CallLog } from '../../sim/index.ts';
import { PackageCache } from '../lifecycle/package-cache.ts';
import type { Shrinker, Shrunk } from '../../search/shrink/shrinker.ts';
import type { ScenarioDocument } from '../../search/documents/document.ts';
import { shrinkServices } from './shrink-services.ts';
import { Trials } from '../../search/shrink/trials.ts';

/**
 * Runs the candidates of a shrinker. Unlike a campaign it never repeats a run with fresh processes,
 * because only the last failing run is reported. The shrinker verifies that one.
 */
export class ServiceRuns implements Shrinker {
  /** Whether runs reuse the packages that earlier runs have loaded. */
  reusesPackages = false;
  readonly #packages = new PackageCache();

  /** Prepares the run that is to be shrunk. It records its calls, and loads the packages for all later runs. */
  readonly prepareOriginal = (world: World): void => {
    this.#packages.prepare(world);
    CallLog.of(world.simulation);
  };

  shrink(whole: ScenarioDocument, trials: Trials): Shrunk {
    return shrinkServices(whole, trials, this);
  }

  run(scenario: Scenario, options: RunOptions): Generator<unknown, RunResult> {
    return runInSteps(scenario, {
      ...options,
      prepare: (world) => {
        if (this.reusesPackages) this.#packages.prepare(world);
        options.prepare?.(world);
      },
    });
  }
}
