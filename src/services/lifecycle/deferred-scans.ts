import type { Simulation } from '../../sim/index.ts';
import { runtime } from './service-runtime.ts';

/**
 * Lets runs scan the built-in objects only when a process starts and when the run pauses or ends,
 * instead of at each switch between processes. Most programs never change them.
 */
export class DeferredScans {
  /** Turns false if a scan finds a change. That run is void, because other processes saw it. */
  isValid = true;

  /** Call this before the first event of a run. */
  readonly prepare = ({ simulation }: { readonly simulation: Simulation }): void => {
    runtime.loaded.deferScans(simulation, () => {
      this.isValid = false;
      simulation.stop();
    });
  };
}
