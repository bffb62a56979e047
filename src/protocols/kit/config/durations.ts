import { guessDuration } from './duration-hint.ts';
import { ConfigError } from './config-error.ts';

/** Microseconds per unit of a scenario duration. */
export const UNIT_US: Readonly<Record<string, number>> = {
  us: 1,
  ms: 1_000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
  d: 86_400_000_000,
};

/** The syntax of a duration. The JSON schema uses it too. */
export const DURATION_PATTERN: RegExp = /^\d+(\.\d+)?(us|ms|s|m|h|d)$/;

/** Longer durations are typos, and sums of them could exceed the safe integer range. */
export const MAX_DURATION_US = 366 * UNIT_US['d']!;

/**
 * Parses a scenario duration into µs. `label` names the value in error messages.
 * @throws ConfigError
 */
export function durationUs(key: string, value: unknown, label = key): number {
  if (typeof value !== 'string' || !DURATION_PATTERN.test(value)) {
    const guess = guessDuration(value);
    throw new ConfigError(
      key,
      `${label} is ${formatConfigValue(value)}, not a duration`,
      `write ${guess === null ? '' : `${guess}: `}a number with a unit, such as 500us, 150ms, 2s or 1m`,
    );
  }
  const unit = /[a-z]+$/.exec(value)![0];
  const us = Math.round(Number(value.slice(0, -unit.length)) * UNIT_US[unit]!);
  if (us <= MAX_DURATION_US) return us;
  throw new ConfigError(
    key,
    `${label} is ${formatConfigValue(value)}, which is longer than any run`,
    'write at most 366d',
  );
}

/** Formats a value from a scenario file for an error message. */
export function formatConfigValue(value: unknown): string {
  if (value === undefined) return 'missing';
  return typeof value === 'number' ? String(value) : JSON.stringify(value);
}
