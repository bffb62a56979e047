import type { ProcessPool } from '../runtime/index.ts';
import type { Simulation } from '../../sim/index.ts';
import { runtime } from './service-runtime.ts';

/** The number of cached runs that are compared with a fresh run before the cache is trusted. */
const MIN_COMPARISONS = 3;
/** After that, one run in this many is compared, because some state shows only after a fault. */
const COMPARISON_INTERVAL = 32;
/**
 * Resetting the variables of packages usually makes a cached run exact, but some packages only work
 * without it. So the cache is tried both ways.
 */
const MAX_MISMATCHES = 2;

/**
 * Keeps npm packages loaded between the runs of a thread, because loading takes most of a short
 * run. A package may carry state into the next run, so every reported result comes from a fresh
 * run, which is compared with the cached one.
 */
export class PackageCache {
  #processes: ProcessPool | null = null;
  #mismatches = 0;
  #comparisons = 0;
  #runsSinceComparison = 0;

  /** Call this before the first event of a run. */
  readonly prepare = ({ simulation }: { readonly simulation: Simulation }): void => {
    if (runtime.ifLoaded === null || this.#mismatches >= MAX_MISMATCHES) return;
    this.#processes ??= new runtime.loaded.ProcessPool(this.#mismatches === 0);
    this.#runsSinceComparison += 1;
    runtime.loaded.attachProcessPool(simulation, this.#processes);
  };

  /** Like {@link prepare}, for a run that must load its packages. An empty cache keeps them. */
  readonly prepareFresh = (world: { readonly simulation: Simulation }): void => {
    if (this.#processes === null) this.prepare(world);
  };

  /** True if the last prepared run reused the packages of an earlier one. */
  get isUsed(): boolean {
    return this.#processes?.isReused === true;
  }

  /** True if the last run must be compared with a fresh one, even if it passed. */
  get needsComparison(): boolean {
    const isDue = this.#runsSinceComparison >= COMPARISON_INTERVAL;
    return this.isUsed && (this.#comparisons < MIN_COMPARISONS || isDue);
  }

  /** Records the result of a comparison. A mismatch discards the cached processes. */
  recordComparison(areEqual: boolean): void {
    this.#comparisons = areEqual ? this.#comparisons + 1 : 0;
    this.#runsSinceComparison = 0;
    if (areEqual) return;
    this.#mismatches += 1;
    this.#processes = null;
  }

  /**
   * Records the comparison of a run without faults. A fault can keep a process from doing its work,
   * which is why other runs take several comparisons.
   */
  recordFaultFreeComparison(areEqual: boolean): void {
    this.recordComparison(areEqual);
    if (areEqual) this.#comparisons = MIN_COMPARISONS;
  }
}
