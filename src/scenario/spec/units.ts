import { UNIT_US } from '../../protocols/index.ts';

export { DURATION_PATTERN } from '../../protocols/index.ts';

export const SIGNED_DURATION_PATTERN: RegExp = /^[+-]?\d+(\.\d+)?(us|ms|s|m|h|d)$/;
export const PERCENT_PATTERN: RegExp = /^\d+(\.\d+)?%$/;

/** Parses `150ms` to whole µs. The text must match {@link SIGNED_DURATION_PATTERN}. */
export function parseDurationUs(text: string): number {
  const unit = /[a-z]+$/.exec(text)![0];
  return Math.round(Number(text.slice(0, -unit.length)) * UNIT_US[unit]!);
}

/** Parses `2.5%` to parts per million. The text must match {@link PERCENT_PATTERN}. */
export function parsePercentPpm(text: string): number {
  return Math.round(Number(text.slice(0, -1)) * 10_000);
}

/** Formats a virtual time for display: `1.204 s`, `12.5 ms`, `80 us`. */
export function formatDuration(us: number): string {
  const abs = Math.abs(us);
  if (abs >= 1_000_000) return `${(us / 1_000_000).toFixed(3)} s`;
  if (abs >= 1_000) return `${trim(us / 1_000, 3)} ms`;
  return `${us} us`;
}

/** Formats a duration in the scenario notation. Parsing the result gives exactly `us`. */
export function writeDuration(us: number): string {
  const abs = Math.abs(us);
  if (abs >= 1_000_000) return `${trim(us / 1_000_000, 6)}s`;
  return abs >= 1_000 ? `${trim(us / 1_000, 3)}ms` : `${us}us`;
}

/** Formats parts per million as a percentage in the scenario notation. */
export function writePercent(ppm: number): string {
  return `${ppm / 10_000}%`;
}

function trim(value: number, decimals: number): string {
  return value.toFixed(decimals).replace(/\.?0+$/, '');
}
