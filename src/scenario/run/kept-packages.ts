import type { KeptProcesses } from '../../services/runtime/kept-processes.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import { insideOfServices } from '../spec/services.ts';

/** So many runs with kept packages are compared before they are trusted. */
const COMPARED = 3;

/**
 * Installed packages stay loaded from run to run of this thread: that is most of a short run's time. A package may keep something by which
 * the next run becomes another; so whatever is told of a run comes from one that loads everything anew, and the two are compared.
 */
export class KeptPackages {
  #processes: KeptProcesses | null = null;
  #isTrusted = true;
  #compared = 0;

  /** To be called before the first event of a run. */
  readonly prepare = ({ simulation }: { readonly simulation: Simulation }): void => {
    const inside = insideOfServices();
    if (inside === null || !this.#isTrusted) return;
    this.#processes ??= new inside.KeptProcesses();
    inside.keepProcesses(simulation, this.#processes);
  };

  /** Whether the last run prepared had packages of an earlier one. */
  get areUsed(): boolean {
    return this.#isTrusted && this.#processes?.isReused === true;
  }

  /** Whether the last run is to be compared with one that loads everything anew, whatever came of it. */
  get areUnproved(): boolean {
    return this.areUsed && this.#compared < COMPARED;
  }

  /** Where the two were not equal, nothing is kept from now on. */
  compared(areEqual: boolean): void {
    this.#compared += 1;
    this.#isTrusted &&= areEqual;
  }
}
