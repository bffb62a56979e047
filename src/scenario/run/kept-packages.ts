import type { KeptProcesses } from '../../services/runtime/kept-processes.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import { insideOfServices } from '../spec/services.ts';

/** The number of cached runs that are compared with a fresh run before the cache is trusted. */
const COMPARED = 3;

/**
 * Keeps npm packages loaded between the runs of a thread, because loading takes most of a short
 * run. A package may carry state into the next run, so every reported result comes from a fresh
 * run, which is compared with the cached one.
 */
export class KeptPackages {
  #processes: KeptProcesses | null = null;
  #isTrusted = true;
  #compared = 0;

  /** Call this before the first event of a run. */
  readonly prepare = ({ simulation }: { readonly simulation: Simulation }): void => {
    const inside = insideOfServices();
    if (inside === null || !this.#isTrusted) return;
    this.#processes ??= new inside.KeptProcesses();
    inside.keepProcesses(simulation, this.#processes);
  };

  /** True if the last prepared run reused the packages of an earlier one. */
  get areUsed(): boolean {
    return this.#isTrusted && this.#processes?.isReused === true;
  }

  /** True if the last run must be compared with a fresh one, even if it passed. */
  get areUnproved(): boolean {
    return this.areUsed && this.#compared < COMPARED;
  }

  /** Records the result of a comparison. A mismatch disables the cache. */
  compared(areEqual: boolean): void {
    this.#compared += 1;
    this.#isTrusted &&= areEqual;
  }
}
