/** Maps common spellings of time units to a scenario unit. */
const OTHER_UNITS: Readonly<Record<string, string>> = {
  µs: 'us',
  μs: 'us',
  usec: 'us',
  micros: 'us',
  microseconds: 'us',
  msec: 'ms',
  millis: 'ms',
  milliseconds: 'ms',
  sec: 's',
  secs: 's',
  second: 's',
  seconds: 's',
  min: 'm',
  mins: 'm',
  minute: 'm',
  minutes: 'm',
  hour: 'h',
  hours: 'h',
  day: 'd',
  days: 'd',
};

const NUMBER = String.raw`\d+(?:[.,]\d+)?|[.,]\d+`;
const PART: RegExp = new RegExp(String.raw`(${NUMBER})\s*([a-z\u00b5\u03bc]*)\.?\s*`, 'g');
const PARTS: RegExp = new RegExp(String.raw`^(?:(?:${NUMBER})\s*[a-z\u00b5\u03bc]*\.?\s*)+$`);
const LONGEST_UNIT_FIRST = ['d', 'h', 'm', 's', 'ms', 'us'];
/** The number of each unit in the next larger unit. */
const SMALLER: Readonly<Record<string, number>> = {
  d: 1,
  h: 24,
  m: 60,
  s: 60,
  ms: 1_000,
  us: 1_000,
};
const VALID = /^\d+(\.\d+)?(us|ms|s|m|h|d)$/;

/**
 * Guesses the intended duration and returns it in scenario notation (`100MS` gives `100ms`, `1h30m`
 * gives `90m`). Returns null if the value is ambiguous or has no valid form.
 */
export function guessDuration(value: unknown): string | null {
  const guess =
    typeof value === 'number'
      ? `${value}ms`
      : typeof value === 'string'
        ? guessFromText(value)
        : null;
  return guess !== null && VALID.test(guess) ? guess : null;
}

function guessFromText(written: string): string | null {
  const text = written.trim().toLowerCase().replace(/^\+/, '');
  const clock = /^(?:(\d{1,3}):)?(\d{1,3}):([0-5]\d)$/.exec(text);
  if (clock !== null) {
    const [hours, minutes, seconds] = clock.slice(1).map((part) => Number(part || 0));
    return `${hours! * 3_600 + minutes! * 60 + seconds!}s`;
  }
  // A comma before three digits could be a thousands separator or a decimal point.
  if (/\d,\d{3}(?!\d)/.test(text)) return null;
  // ISO 8601 durations. The pattern excludes months, so that they are not read as minutes.
  const iso = /^p(\d+d)?(?:t([\d.,hms]+))?$/.exec(text);
  const plain = iso === null ? text : (iso[1] ?? '') + (iso[2] ?? '');
  if (!PARTS.test(plain)) return null;
  const parts = [...plain.matchAll(PART)].map(([, number, unit]) => guessPart(number!, unit!));
  if (parts.length === 1) return parts[0] === null ? null : parts[0]!.number + parts[0]!.unit;
  if (parts.some((part) => part === null || part.bare)) return null;
  return sumParts(parts.map((part) => part!));
}

interface Part {
  readonly number: string;
  readonly unit: string;
  /** True if the number had no unit. */
  readonly bare: boolean;
}

function guessPart(written: string, unit: string): Part | null {
  const number = written.replace(',', '.').replace(/^\./, '0.');
  if (unit === '') return { number, unit: 'ms', bare: true };
  if (LONGEST_UNIT_FIRST.includes(unit)) return { number, unit, bare: false };
  const known = Object.hasOwn(OTHER_UNITS, unit) ? OTHER_UNITS[unit] : undefined;
  if (known === undefined) return null;
  return { number, unit: known, bare: false };
}

/** Adds the parts in the smallest unit that occurs: `1m` and `30s` give `90s`. */
function sumParts(parts: readonly Part[]): string {
  const rank = ({ unit }: Part): number => LONGEST_UNIT_FIRST.indexOf(unit);
  const smallest = Math.max(...parts.map(rank));
  const sum = parts.reduce((total, part) => {
    const between = LONGEST_UNIT_FIRST.slice(rank(part) + 1, smallest + 1);
    return total + between.reduce((number, unit) => number * SMALLER[unit]!, Number(part.number));
  }, 0);
  return formatNumber(sum) + LONGEST_UNIT_FIRST[smallest]!;
}

/** Formats a number without floating-point rounding noise. */
function formatNumber(value: number): string {
  return String(Number(value.toPrecision(12)));
}
