import type { Arrivals } from '../../resilience/arrivals.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import type { ClientDriver } from './client-driver.ts';
import type { OperationSource } from './workload.ts';

/**
 * An open-loop workload: each operation starts at its arrival time, whether or not earlier ones
 * have completed. Clients are used round-robin. Times and operations have their own random streams,
 * so any system gets the same load from the same seed.
 */
export class OpenWorkload {
  readonly #simulation: Simulation;
  readonly #arrivals: Arrivals;
  readonly #source: OperationSource;
  readonly #drivers: readonly ClientDriver[];
  #arrivalCount = 0;
  #isStopped = false;

  constructor(
    simulation: Simulation,
    arrivals: Arrivals,
    source: OperationSource,
    drivers: readonly ClientDriver[],
  ) {
    this.#simulation = simulation;
    this.#arrivals = arrivals;
    this.#source = source;
    this.#drivers = drivers;
  }

  /** Schedules the next arrival. */
  scheduleNext(): void {
    const atUs = this.#arrivals.nextUs();
    if (atUs === Infinity) return;
    this.#simulation.control(atUs, 'arrival', this.#onArrival);
  }

  readonly #onArrival = (): void => {
    if (this.#isStopped) return;
    const driver = this.#drivers[this.#arrivalCount % this.#drivers.length]!;
    this.#arrivalCount += 1;
    driver.arrive(this.#source.next()!);
    this.scheduleNext();
  };

  stop(): void {
    this.#isStopped = true;
  }
}
