import { ProcessExit } from '../../../sim/index.ts';
import { ServiceDate } from '../isolation/service-global.ts';
import type { ProcessContext } from '../process-context.ts';
import { TimeZone } from '../../../util/index.ts';
import { toTimeMs } from './local-time.ts';
import { ClockUse } from '../clock-use.ts';
import { listCallingPackages } from '../caller.ts';

/** Code that reads the clock more often than this in one event is assumed to be busy-waiting. */
const MAX_FREE_READS = 1_000;
const BUSY_READ_US = 10;
const MAX_EVENT_US = 600_000_000;

/** The simulated clocks behind `Date`, `performance` and `process.hrtime` in one process. */
export class Clocks {
  /** The wall-clock time at which the process started. */
  startedAtMs = 0;
  readonly #context: ProcessContext;
  readonly #mainThread: Clocks | undefined;
  #zone = TimeZone.UTC;
  #startedUs = 0;
  /** The event in which a clock was last read. `#reads` counts the reads in that event. */
  #event = -1;
  #reads = 0;

  /** @param mainThread The clocks of the main thread, if these belong to a worker thread. */
  constructor(context: ProcessContext, mainThread?: Clocks) {
    this.#mainThread = mainThread;
    this.#context = context;
    const start = (): void => {
      this.#event = -1;
      this.#startedUs = context.env.monotonicUs();
      this.startedAtMs = context.host.simulation.epochMs + context.env.wallUs() / 1_000;
    };
    start();
    context.onReuse(start);
  }

  readonly nowMs = (): number => {
    this.#countRead();
    const { host, env } = this.#context;
    return host.simulation.epochMs + Math.floor(env.wallUs() / 1_000);
  };

  /** Time since the process started. */
  get uptimeUs(): number {
    return this.monotonicUs - this.#startedUs;
  }

  /** Time that the process has spent computing, as opposed to waiting for events. */
  get busyUs(): number {
    return this.#context.host.loop?.busyUs ?? 0;
  }

  /**
   * Like {@link busyUs}, but it counts as reading a clock, so that a loop that waits for CPU time
   * ends.
   */
  get cpuUs(): number {
    this.#countRead();
    return this.busyUs;
  }

  /** Time since the machine booted. */
  get monotonicUs(): number {
    this.#countRead();
    return this.#context.env.monotonicUs();
  }

  get zone(): TimeZone {
    return this.#mainThread?.zone ?? this.#zone;
  }

  noteZone(name: string): void {
    ClockUse.find(this.#context.host)?.zones.add(name);
  }

  /** Called whenever the process creates a date or reads the wall clock through `Date`. */
  noteDateUse(): void {
    ClockUse.find(this.#context.host)?.onDateUse(this.zone, listCallingPackages);
  }

  /** Called with each value of `TZ`. As in Node.js, it has no effect in a worker thread. */
  setTimeZone(zone: string): void {
    if (this.#mainThread !== undefined) return;
    const found = TimeZone.find(zone);
    this.#zone = found ?? TimeZone.UTC;
    if (found !== null) return;
    const { name: node, simulation } = this.#context.host;
    const message = `${node} sets TZ to ${JSON.stringify(zone)}, which is not simulated, so its local time is UTC. Use an IANA time zone name, such as Europe/Berlin.`;
    simulation.limits.tolerate({ node, feature: 'TZ', message });
  }

  /**
   * Counts a clock read. In a busy-wait loop each read advances this process's time, so that the
   * loop terminates.
   */
  #countRead(): void {
    const { events } = this.#context.host.simulation.trace;
    if (events !== this.#event) {
      this.#event = events;
      this.#reads = 0;
    }
    this.#reads += 1;
    if (this.#reads > MAX_FREE_READS) this.wait(BUSY_READ_US);
  }

  /** Blocks the process for `us` microseconds of simulated time. */
  wait(us: number): void {
    const { host, hasEnded } = this.#context;
    if (hasEnded) throw new ProcessExit('the process has ended');
    host.compute(us);
    if (host.aheadUs > MAX_EVENT_US)
      throw new Error(
        `${host.name} blocked its event loop for 10 minutes of simulated time. Check for an infinite loop or a wait without a timeout.`,
      );
  }
}

/**
 * Creates a `Date` constructor that reads the simulated clock. Its instances are ordinary host
 * dates.
 */
export function createDateClass(clocks: Clocks): DateConstructor {
  const nowMs = (): number => {
    clocks.noteDateUse();
    return clocks.nowMs();
  };
  const construct = (date: DateConstructor, parts: unknown[], target: unknown): object => {
    clocks.noteDateUse();
    const ms = parts.length === 0 ? clocks.nowMs() : toTimeMs(parts, clocks.zone);
    return Reflect.construct(date, [ms], target as () => void) as object;
  };
  const apply = (date: DateConstructor): string => new date(nowMs()).toString();
  // If `Date.now` has any other value, the process has patched it.
  const hostNow: unknown = Reflect.get(ServiceDate, 'now');
  const get = (date: DateConstructor, key: string | symbol): unknown => {
    const value: unknown = Reflect.get(date, key);
    return value === hostNow ? nowMs : value;
  };
  return new Proxy(ServiceDate, { construct, apply, get });
}
