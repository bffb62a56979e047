import { fact } from '../../checker/index.ts';
import type { HistoryBuilder } from '../../history/index.ts';
import { createViolation, type ReportViolation } from '../../protocols/index.ts';
import type { Message, NodeId, Simulation } from '../../sim/index.ts';
import { LIVENESS, TRAFFIC_BOUNDED } from '../model/property-names.ts';
import type { Scenario } from '../model/scenario.ts';

const DEFAULT_MAX_CHAIN = 500;
/** A replica may search for each past operation, and then fetch it, in round trips of their own. */
const MESSAGES_PER_OPERATION = 10;
/** A client has no log to catch up on, so its messages count several times. */
const CLIENT_WEIGHT = 5;

/** A scenario that expects to make no progress may demonstrate a livelock. */
export function checksTraffic({ checksProgress, subject, declared }: Scenario): boolean {
  const isWanted = declared[LIVENESS] !== 'violated' || declared[TRAFFIC_BOUNDED] !== undefined;
  return isWanted && checksProgress === true && subject.createFinalWrite !== undefined;
}

/**
 * Finds retries without a pause. In a chain, each message is sent in response to the one before.
 * A timer ends a chain, and a successful operation ends them all.
 */
export class TrafficMonitor {
  readonly #simulation: Simulation;
  readonly #history: HistoryBuilder;
  readonly #report: ReportViolation;
  readonly #servers: number;
  readonly #maxChain: number;
  #isStopped = false;

  constructor(
    world: { scenario: Scenario; simulation: Simulation; history: HistoryBuilder },
    report: ReportViolation,
  ) {
    this.#simulation = world.simulation;
    this.#history = world.history;
    this.#report = report;
    this.#servers = world.scenario.servers.length;
    this.#maxChain = world.scenario.maxMessageChain ?? DEFAULT_MAX_CHAIN;
  }

  /** The requests of an invariant may follow each other without a pause. */
  stop(): void {
    this.#isStopped = true;
  }

  onSuccess(): void {
    this.#simulation.chainLength = 0;
    this.#simulation.queue.chainLength.fill(0);
  }

  onSend(from: NodeId, to: NodeId, { type }: Message): void {
    const simulation = this.#simulation;
    const operations = this.#history.length;
    // Set-up, such as a migration, may take any number of round trips.
    if (operations === 0 || this.#isStopped) return;
    simulation.chainStep = from < this.#servers ? 1 : CLIENT_WEIGHT;
    if (simulation.chainLength <= this.#maxChain + MESSAGES_PER_OPERATION * operations) return;
    simulation.chainLength = 0;
    const [sender, receiver] = [simulation.nameOf(from), simulation.nameOf(to)];
    this.#report(
      createViolation(
        TRAFFIC_BOUNDED,
        [...new Set([from, to])],
        fact`Messages kept causing each other without a pause, while no operation succeeded. The last was ${type}, from ${sender} to ${receiver}.`,
        [
          fact`Wait before each retry. If the exchange is intended, raise liveness.maxMessageChain above ${this.#maxChain}.`,
        ],
      ),
    );
  }
}
