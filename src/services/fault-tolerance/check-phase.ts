import type { NodeActivity } from '../runtime/index.ts';
import {
  CallLog,
  type Call,
  type FaultReport,
  type Simulation,
  type TcpMachine,
} from '../../sim/index.ts';
import type { World } from '../../scenario/run/world.ts';
import { ServiceActivity } from '../activity/service-activity.ts';
import { findTimerLevels } from './observations.ts';
import type { TimerLevels } from './timer-levels.ts';
import { isPending } from './service-state.ts';

/**
 * How long a service may take to recover. It exceeds the usual back-off limits, heartbeat timeouts
 * and TCP's longest retransmission timeout.
 */
export const PATIENCE_US = 300_000_000;
/** How long the checks wait for one response. */
export const RESPONSE_WAIT_US = 30_000_000;
const FIRST_PAUSE_US = 250_000;
const MAX_PAUSE_US = 15_000_000;
const RESPONSE_POLL_US = 1_000_000;

/** Ends the phase when the run reaches its event limit or a feature that is not simulated. */
export class PhaseAborted extends Error {}

/** The continuation of a run whose other properties are decided. Time passes only on request. */
export class CheckPhase {
  readonly world: World;
  readonly simulation: Simulation;
  readonly activity: ServiceActivity;
  readonly timerLevels: TimerLevels;
  readonly calls: readonly Call[];
  /** The faults that had an effect. */
  readonly faults: readonly FaultReport[];
  /** The true times at which the first fault started and the last one ended. */
  readonly disturbedUs: number;
  readonly recoveredUs: number;
  /** The true time at which this phase began. */
  readonly startUs: number;
  readonly #maxEvents: number;
  #hasStoppedClients = false;

  constructor(world: World, maxEvents: number) {
    const { simulation, faults } = world;
    this.world = world;
    this.simulation = simulation;
    this.activity = ServiceActivity.find(simulation)!;
    this.timerLevels = findTimerLevels(simulation)!;
    this.calls = CallLog.of(simulation).calls;
    this.faults = faults.reports().filter(({ effect, startUs }) => effect > 0 && startUs !== null);
    const { originUs, elapsedUs } = simulation;
    this.disturbedUs = originUs + Math.min(...this.faults.map(({ startUs }) => startUs!));
    this.recoveredUs = originUs + Math.max(0, ...this.faults.map((one) => one.endUs ?? elapsedUs));
    this.startUs = simulation.nowUs;
    this.#maxEvents = maxEvents;
  }

  get services(): NodeActivity[] {
    return [...this.activity.services.values()];
  }

  /** The machine that sends probes, which is that of a client. */
  get prober(): TcpMachine | undefined {
    return [...this.activity.clients.values()].find(({ machine }) => !machine.host.isDown)?.machine;
  }

  /** Runs `action` in an event of its own. */
  act(label: string, action: () => void): void {
    this.#stopClients();
    this.simulation.control(this.simulation.nowUs, label, action);
  }

  /** Lets time pass. It returns early if `isDone` holds after an event has stopped the simulation. */
  wait(forUs: number, isDone: () => boolean = () => false): void {
    this.#stopClients();
    this.waitWithClients(forUs, isDone);
  }

  /** Like {@link wait}, but clients that are still running may continue. */
  waitWithClients(forUs: number, isDone: () => boolean = () => false): void {
    const { simulation } = this;
    const timeout = { hasExpired: false, isCancelled: false };
    simulation.control(simulation.nowUs + forUs, 'resilience checks', () => {
      timeout.hasExpired = true;
      if (!timeout.isCancelled) simulation.stop();
    });
    // Events that the earlier phases left behind also stop the simulation.
    while (!timeout.hasExpired && !isDone()) {
      if (simulation.trace.events >= this.#maxEvents || simulation.limits.rejectedAt !== null)
        throw new PhaseAborted();
      simulation.run({ maxEvents: this.#maxEvents });
    }
    timeout.isCancelled = true;
  }

  /** Polls the condition with growing pauses. Returns false if it is still false after `withinUs`. */
  waitUntil(condition: () => boolean, withinUs: number = PATIENCE_US): boolean {
    const deadlineUs = this.simulation.nowUs + withinUs;
    for (let pauseUs = FIRST_PAUSE_US; !condition(); pauseUs *= 2) {
      const leftUs = deadlineUs - this.simulation.nowUs;
      if (leftUs <= 0) return false;
      this.wait(Math.min(pauseUs, MAX_PAUSE_US, leftUs));
    }
    return true;
  }

  /**
   * Lets the clients wait for their outstanding requests, but send no more. A long poll then shows
   * how long it takes when nothing happens.
   */
  awaitResponses(): void {
    const clients = [...this.activity.clients.values()];
    for (const client of clients) client.isClosing = true;
    const outstanding = this.calls.filter(
      (call) => this.activity.services.has(call.to) && isPending(call),
    );
    for (let us = 0; us < RESPONSE_WAIT_US && outstanding.some(isPending); us += RESPONSE_POLL_US)
      this.waitWithClients(RESPONSE_POLL_US);
  }

  /** Ends the clients' processes but not their nodes, so that no operation is recorded or aborted. */
  #stopClients(): void {
    if (this.#hasStoppedClients) return;
    this.#hasStoppedClients = true;
    this.act('stop the clients', () => {
      for (const { machine } of this.activity.clients.values()) {
        machine.host.keptDown = true;
        if (machine.host.isDown) continue;
        machine.host.replaceProcess();
        machine.processEnded();
      }
    });
  }
}
