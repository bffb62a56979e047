import { EPOCH_MS } from '../../../sim/engine/clock.ts';
import { ProcessExit } from '../../../sim/engine/ports.ts';
import { HostDate } from '../../../node-internals/host/originals.ts';
import type { Site } from '../site.ts';

/** Who looks at the clock more often than this within one event waits for the time to pass. */
const FREE_LOOKS = 1_000;
const LOOK_US = 10;
const LONGEST_EVENT_US = 600_000_000;
const UTC_NAMES = /^:?(?:(?:Etc\/)?(?:UTC|GMT|UCT|Universal|Zulu)[+-]?0?)?$/i;

/** The clocks of one machine, as JavaScript reads them. */
export class Clocks {
  /** The wall-clock time at which the process started. */
  startedAtMs = 0;
  readonly #site: Site;
  #startedUs = 0;
  /** The event in which they were read last, and how often. */
  #event = -1;
  #looks = 0;

  constructor(site: Site) {
    this.#site = site;
    const start = (): void => {
      this.#event = -1;
      this.#startedUs = site.env.monotonicUs();
      this.startedAtMs = EPOCH_MS + site.env.wallUs() / 1_000;
    };
    start();
    site.onMove(start);
  }

  readonly nowMs = (): number => {
    this.#look();
    return EPOCH_MS + Math.floor(this.#site.env.wallUs() / 1_000);
  };

  /** Since the process began. */
  get uptimeUs(): number {
    return this.monotonicUs - this.#startedUs;
  }

  /** How long the process has computed, as opposed to waiting for events. */
  get busyUs(): number {
    return this.#site.host.loop?.busyUs ?? 0;
  }

  /** Like {@link busyUs}, but it counts as reading a clock, so that a loop that waits for CPU time ends. */
  get cpuUs(): number {
    this.#look();
    return this.busyUs;
  }

  /** Since the machine began. */
  get monotonicUs(): number {
    this.#look();
    return this.#site.env.monotonicUs();
  }

  /** Called with each value of `TZ`. All simulated machines share the time zone of the thread. */
  requestTimeZone(zone: string): void {
    if (UTC_NAMES.test(zone)) return;
    const { name: node, simulation } = this.#site.host;
    const message = `${node} sets TZ to ${JSON.stringify(zone)}, which is not simulated: local time is always UTC. Set TZ to UTC, or pass a timeZone to Intl.`;
    simulation.limits.tolerate({ node, feature: 'TZ', message });
  }

  /** Lets a busy loop come to its end: time passes for it alone, and its process is busy for so long. */
  #look(): void {
    const { events } = this.#site.host.simulation.trace;
    if (events !== this.#event) {
      this.#event = events;
      this.#looks = 0;
    }
    this.#looks += 1;
    if (this.#looks > FREE_LOOKS) this.wait(LOOK_US);
  }

  /** The process does nothing else for so long. */
  wait(us: number): void {
    const { host, isLeft } = this.#site;
    if (isLeft) throw new ProcessExit('the process has ended');
    host.compute(us);
    if (host.aheadUs > LONGEST_EVENT_US)
      throw new Error(
        `${host.name} has blocked its event loop for 10 minutes: a loop or a wait in it has no end`,
      );
  }
}

/** `Date` that reads the machine's clock. Dates are the host's, whoever made them. */
export function dateOf({ nowMs }: Clocks): DateConstructor {
  const construct = (date: DateConstructor, parts: unknown[], target: unknown): object =>
    Reflect.construct(date, parts.length === 0 ? [nowMs()] : parts, target as () => void) as object;
  const apply = (date: DateConstructor): string => new date(nowMs()).toString();
  // Any other value is a patch that the process has made itself.
  const hostNow: unknown = Reflect.get(HostDate, 'now');
  const get = (date: DateConstructor, key: string | symbol): unknown => {
    const value: unknown = Reflect.get(date, key);
    return value === hostNow ? nowMs : value;
  };
  return new Proxy(HostDate, { construct, apply, get });
}
