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
  #turn = 0;
  #isOver = false;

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
  goOn(): void {
    const atUs = this.#arrivals.nextUs();
    if (atUs === Infinity) return;
    this.#simulation.control(atUs, 'arrival', this.#arrives);
  }

  readonly #arrives = (): void => {
    if (this.#isOver) return;
    const driver = this.#drivers[this.#turn % this.#drivers.length]!;
    this.#turn += 1;
    driver.arrive(this.#source.next()!);
    this.goOn();
  };

  stop(): void {
    this.#isOver = true;
  }
}
