import type { Arrivals } from '../../resilience/arrivals.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import type { ClientDriver } from './client-driver.ts';
import type { OperationSource } from './workload.ts';

/**
 * An open loop: each operation begins when its time has come, whatever became of those before. Clients take turns. Times and
 * operations come from streams of their own, so that another system under the same seed is asked the very same.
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

  /** Waits for the next one to come. */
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
