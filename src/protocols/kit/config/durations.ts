import { meantDuration } from './duration-hint.ts';
import { ConfigError } from '../definition/config.ts';

/** µs of the units in which files write times. */
export const UNIT_US: Readonly<Record<string, number>> = {
  us: 1,
  ms: 1_000,
  s: 1_000_000,
  m: 60_000_000,
};

/** What a duration looks like; also in the schema for editors. */
export const DURATION_PATTERN: RegExp = /^\d+(\.\d+)?(us|ms|s|m)$/;

/** Longer times are slips, and added up they would leave what a number holds exactly. */
export const LONGEST_US = 500_000 * UNIT_US['m']!;

/** A duration as scenario files write it, in µs. `place` is what a complaint calls it. Throws {@link ConfigError}. */
export function durationUs(key: string, value: unknown, place = key): number {
  if (typeof value !== 'string' || !DURATION_PATTERN.test(value)) {
    const meant = meantDuration(value);
    throw new ConfigError(
      key,
      `${place} is ${shownValue(value)}, not a duration`,
      `write ${meant === null ? '' : `${meant}: `}a number with its unit: 500us, 150ms, 2s or 1m`,
    );
  }
  const unit = /[a-z]+$/.exec(value)![0];
  const us = Math.round(Number(value.slice(0, -unit.length)) * UNIT_US[unit]!);
  if (us <= LONGEST_US) return us;
  throw new ConfigError(
    key,
    `${place} is ${shownValue(value)}, longer than any run`,
    'write at most 500000m, about a year',
  );
}

/** A value of a file in a complaint about it. */
export function shownValue(value: unknown): string {
  if (value === undefined) return 'missing';
  return typeof value === 'number' ? String(value) : JSON.stringify(value);
}
