import { getOrCreate } from './maps.ts';

const DAY_MS = 86_400_000;
/** The range of `Date`. */
const MAX_TIME_MS = 8.64e15;
const UTC_NAMES = /^(?:(?:Etc\/)?(?:UTC|GMT|UCT|Universal|Zulu)[+-]?0?)?$/i;
const OFFSET = /GMT([+−-])(\d\d):(\d\d)(?::(\d\d))?$/;

/** Captured at load time, because a run replaces it. */
const { DateTimeFormat } = Intl;

/** The rules of an IANA time zone, from the ICU data of Node.js. It never reads the host's zone. */
export class TimeZone {
  static readonly UTC: TimeZone = new TimeZone('UTC');
  static readonly #known = new Map<string, TimeZone | null>();
  readonly name: string;
  readonly #formats = new Map<string, Intl.DateTimeFormat>();
  /** The offset at the start of each UTC day, because asking ICU takes microseconds. */
  readonly #offsetsMs = new Map<number, number>();

  private constructor(name: string) {
    this.name = name;
  }

  /** Returns the zone for a value of `TZ`, or null if that is not the exact name of one. */
  static find(variable: string): TimeZone | null {
    const name = variable.replace(/^:/, '');
    if (UTC_NAMES.test(name)) return TimeZone.UTC;
    if (!TimeZone.#known.has(name))
      TimeZone.#known.set(name, isZoneName(name) ? new TimeZone(name) : null);
    return TimeZone.#known.get(name)!;
  }

  static findIgnoringCase(name: string): TimeZone | null {
    const canonical = findCanonicalName(name);
    return canonical === null ? null : TimeZone.find(canonical);
  }

  /** Returns local time minus UTC at an instant. */
  getOffsetMs(utcMs: number): number {
    if (this === TimeZone.UTC || !Number.isFinite(utcMs)) return 0;
    const day = Math.floor(utcMs / DAY_MS);
    const offsetMs = this.#getDayOffsetMs(day);
    return offsetMs === this.#getDayOffsetMs(day + 1) ? offsetMs : this.#readOffsetMs(utcMs);
  }

  /** Returns the time whose UTC fields are the local fields of the instant. */
  toLocalMs(utcMs: number): number {
    return utcMs + this.getOffsetMs(utcMs);
  }

  /** As in ECMAScript, a local time that is skipped or repeated has the offset before the change. */
  toUtcMs(localMs: number): number {
    const byOldOffset = localMs - this.getOffsetMs(localMs - DAY_MS);
    if (this.toLocalMs(byOldOffset) === localMs) return byOldOffset;
    const byNewOffset = localMs - this.getOffsetMs(localMs + DAY_MS);
    return this.toLocalMs(byNewOffset) === localMs ? byNewOffset : byOldOffset;
  }

  /** Returns the first instant with another offset, or null if there is none within a year. */
  findNextChangeMs(fromMs: number): number | null {
    const isChanged = (ms: number): boolean => this.getOffsetMs(ms) !== this.getOffsetMs(fromMs);
    let afterMs = fromMs;
    for (; !isChanged(afterMs); afterMs += DAY_MS) if (afterMs > fromMs + 366 * DAY_MS) return null;
    for (let beforeMs = afterMs - DAY_MS; afterMs - beforeMs > 1;) {
      const middleMs = Math.floor((beforeMs + afterMs) / 2);
      if (isChanged(middleMs)) afterMs = middleMs;
      else beforeMs = middleMs;
    }
    return afterMs;
  }

  /** Returns a name such as `Central European Summer Time`. */
  getLongName(utcMs: number): string {
    return this === TimeZone.UTC ? 'Coordinated Universal Time' : this.#formatName('long', utcMs);
  }

  #getDayOffsetMs(day: number): number {
    return getOrCreate(this.#offsetsMs, day, () => this.#readOffsetMs(day * DAY_MS));
  }

  #readOffsetMs(utcMs: number): number {
    const [, sign = '+', hours = 0, minutes = 0, seconds = 0] =
      OFFSET.exec(this.#formatName('longOffset', utcMs)) ?? [];
    const ms = ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000;
    return sign === '+' ? ms : -ms;
  }

  #formatName(timeZoneName: 'long' | 'longOffset', utcMs: number): string {
    const format = getOrCreate(
      this.#formats,
      timeZoneName,
      () => new DateTimeFormat('en-US', { timeZone: this.name, timeZoneName }),
    );
    const parts = format.formatToParts(Math.max(-MAX_TIME_MS, Math.min(utcMs, MAX_TIME_MS)));
    return parts.find(({ type }) => type === 'timeZoneName')!.value;
  }
}

/** `Intl` also accepts offsets and any letter case, which `TZ` does not. */
function isZoneName(name: string): boolean {
  const canonical = findCanonicalName(name);
  if (canonical === null || !/^[A-Z]/.test(name)) return false;
  return canonical === name || canonical.toLowerCase() !== name.toLowerCase();
}

function findCanonicalName(name: string): string | null {
  try {
    return new DateTimeFormat('en-US', { timeZone: name }).resolvedOptions().timeZone;
  } catch {
    return null;
  }
}
