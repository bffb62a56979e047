import type { PendingTimer } from '../node-internals/index.ts';
import type { NodeHost, Simulation, ContextKey } from '../../sim/index.ts';
import type { TimeZone } from '../../util/index.ts';

/** Job queues such as BullMQ and pg-boss compute their schedules with one of these, too. */
const SCHEDULER = /(?:^|[/-])cron|schedule|^(?:agenda|bree|rrule)$|later$/;
/** These read the clock for their caller. */
const DATE_LIBRARY = /^(?:@?date-fns|dayjs|luxon|moment|@js-joda)|temporal/;
/** Longer than the timers of `node:http`, and than most timeouts. */
const LONG_TIMER_MS = 30_000;
/** Each costs a stack trace. */
const MAX_SAMPLES = 5_000;

const CLOCK_USES: ContextKey<readonly ClockUse[]> = Symbol('clock uses');

/** Learns how the code of one node uses dates. It does not change the run. */
export class ClockUse {
  /** Whether the service or one of its packages has used `Date`. */
  readsClock = false;
  /**
   * Whether a scheduling package has used `Date`, or the service's own code did so in a timer or
   * while a long one was pending.
   */
  schedulesWork = false;
  /** The time zone of the process, and those that it has passed to `Intl`. */
  readonly zones: Set<string> = new Set();
  #samples = 0;
  #isInTimers = false;
  #hasOwnUse = false;

  /** Starts to record, and returns the record of each node. Call {@link endEvent} on them. */
  static start(simulation: Simulation): readonly ClockUse[] {
    const uses = simulation.hosts.map(() => new ClockUse());
    simulation.context.set(CLOCK_USES, uses);
    return uses;
  }

  static stop(simulation: Simulation): void {
    simulation.context.delete(CLOCK_USES);
  }

  /** Returns undefined unless the run is being recorded. */
  static find({ simulation, id }: NodeHost): ClockUse | undefined {
    return simulation.context.get(CLOCK_USES)?.[id];
  }

  onTimers(): void {
    this.#isInTimers = true;
  }

  /** @param listCallers `listCallingPackages`, which the live report could not import. */
  onDateUse(zone: TimeZone, listCallers: () => readonly (string | null)[]): void {
    this.zones.add(zone.name);
    this.#samples += 1;
    if (this.schedulesWork || this.#samples > MAX_SAMPLES) return;
    const name = listCallers().find((caller) => !DATE_LIBRARY.test(caller ?? ''));
    if (name === undefined) return;
    this.readsClock = true;
    if (name === null) this.#hasOwnUse = true;
    else this.schedulesWork = SCHEDULER.test(name);
  }

  endEvent(listTimers: () => readonly PendingTimer[]): void {
    if (this.#hasOwnUse)
      this.schedulesWork ||=
        this.#isInTimers || listTimers().some(({ delayMs }) => delayMs > LONG_TIMER_MS);
    this.#hasOwnUse = false;
    this.#isInTimers = false;
  }
}
