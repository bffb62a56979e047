import { TIMER } from './event-kind.ts';
import type { NodeHost } from './node-host.ts';

const MIN_SWEEP_SIZE = 64;

/** The state of one named timer. */
export interface NamedTimer {
  readonly name: string;
  readonly id: number;
  /**
   * The digest of the name. The id cannot identify the timer, because ids depend on the order of
   * first use.
   */
  readonly digest: number;
  armed: boolean;
  deadlineMonotonicUs: number;
  /** Identifies the timer's current event. Events of older generations are ignored. */
  generation: number;
  /** The true time of the current event, or Infinity if there is none. */
  eventAtUs: number;
  /** The trace row at which the timer was last set. */
  cause: number;
}

/**
 * The named timers of one incarnation. Postponing a timer keeps its queued event, which reschedules
 * itself when it fires early. A protocol that resets its election timeout on every heartbeat
 * therefore costs one queue operation per timeout instead of one per heartbeat.
 * @internal
 */
export class NamedTimers {
  readonly #host: NodeHost;
  readonly #timers = new Map<string, NamedTimer>();
  #nextId = 0;
  #sweepSize = MIN_SWEEP_SIZE;

  constructor(host: NodeHost) {
    this.#host = host;
  }

  set(name: string, delayUs: number): void {
    if (!(delayUs >= 0) || delayUs > Number.MAX_SAFE_INTEGER)
      throw new RangeError(
        `setTimer('${name}', ${delayUs}): expected a delay of 0 or more microseconds`,
      );
    const { simulation, clock, nowUs, timerLimits } = this.#host;
    const limit = timerLimits?.get(name) ?? timerLimits?.get(name.split(':', 1)[0]!);
    const waitUs = Math.floor(limit?.(delayUs) ?? delayUs);
    let timer = this.#timers.get(name);
    if (timer === undefined) {
      if (this.#timers.size >= this.#sweepSize) this.#sweep();
      timer = {
        name,
        id: this.#nextId++,
        digest: simulation.digester.ofString(name),
        armed: true,
        deadlineMonotonicUs: 0,
        generation: 0,
        eventAtUs: Infinity,
        cause: -1,
      };
      this.#timers.set(name, timer);
    }
    timer.armed = true;
    timer.cause = simulation.trace.lastCause;
    timer.deadlineMonotonicUs = clock.monotonicUs(nowUs) + waitUs;
    const atUs = clock.nominal
      ? nowUs + waitUs
      : clock.trueTimeOf(timer.deadlineMonotonicUs, nowUs);
    if (timer.eventAtUs > atUs) this.#push(timer, atUs);
  }

  /** Drops spent timers. Doing so when each one fires would recreate a periodic timer every time. */
  #sweep(): void {
    for (const { name, armed, eventAtUs } of this.#timers.values())
      if (!armed && eventAtUs === Infinity) this.#timers.delete(name);
    this.#sweepSize = Math.max(MIN_SWEEP_SIZE, 2 * this.#timers.size);
  }

  /** The number of stored timers, including the spent ones that await the next sweep. */
  get size(): number {
    return this.#timers.size;
  }

  cancel(name: string): void {
    const timer = this.#timers.get(name);
    if (timer !== undefined) timer.armed = false;
  }

  /** Returns the names of the armed timers, in order of first use. */
  armed(): string[] {
    return [...this.#timers.values()].filter((timer) => timer.armed).map(({ name }) => name);
  }

  /** Returns the true time until a timer fires, or Infinity if it is not armed. */
  getRemainingUs(name: string): number {
    const timer = this.#timers.get(name);
    if (timer?.armed !== true) return Infinity;
    const { simulation, clock } = this.#host;
    return clock.trueTimeOf(timer.deadlineMonotonicUs, simulation.nowUs) - simulation.nowUs;
  }

  /** Makes an armed timer fire now. Returns false if it is not armed. */
  fireNow(name: string): boolean {
    const timer = this.#timers.get(name);
    if (timer?.armed !== true) return false;
    const { simulation, clock } = this.#host;
    timer.deadlineMonotonicUs = clock.monotonicUs(simulation.nowUs);
    timer.cause = simulation.trace.lastCause;
    this.#push(timer, simulation.nowUs);
    return true;
  }

  /**
   * Handles a timer event. Returns false if the event is stale or the timer was cancelled or
   * postponed.
   */
  shouldFire(timer: NamedTimer, generation: number): boolean {
    if (generation !== timer.generation) return false;
    timer.eventAtUs = Infinity;
    if (!timer.armed) return false;
    const { simulation, clock } = this.#host;
    const atUs = clock.trueTimeOf(timer.deadlineMonotonicUs, simulation.nowUs);
    if (atUs > simulation.nowUs) {
      this.#push(timer, atUs);
      return false;
    }
    timer.armed = false;
    return true;
  }

  /** Reschedules all armed timers after the node's clock rate has changed. */
  reschedule(): void {
    const { simulation, clock } = this.#host;
    for (const timer of this.#timers.values()) {
      timer.eventAtUs = Infinity;
      timer.generation += 1;
      if (timer.armed)
        this.#push(timer, clock.trueTimeOf(timer.deadlineMonotonicUs, simulation.nowUs));
    }
  }

  #push(timer: NamedTimer, atUs: number): void {
    timer.generation += 1;
    timer.eventAtUs = atUs;
    // A frozen clock never reaches the deadline. Unfreezing it reschedules the timer.
    if (atUs === Infinity) return;
    const host = this.#host;
    host.simulation.schedule(
      atUs,
      TIMER,
      host.id,
      host.incarnation,
      timer.id,
      timer.generation,
      timer,
    );
  }
}
