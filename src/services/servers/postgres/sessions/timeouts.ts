import { splitStatements, type Timeout, TIMEOUTS } from './rewrite-sql.ts';

/** Limits in µs. 0 disables a limit. */
export type Timeouts = Record<Timeout, number>;

const UNITS_US: Readonly<Record<string, number>> = {
  us: 1,
  ms: 1e3,
  s: 1e6,
  min: 6e7,
  h: 3.6e9,
  d: 8.64e10,
};
const SET = /^set\s+(?:local\s+|session\s+)?"?(\w+)"?\s*(?:=|to)\s*'?([^']*)'?$/i;

/** Returns NaN for a value that PostgreSQL would refuse. */
function parseTimeoutUs(name: string, text: string): number {
  if (/^(?:default)?$/i.test(text)) return name === 'deadlock_timeout' ? 1_000_000 : 0;
  const [, count, unit = 'ms'] = /^\s*([\d.]+(?:e\d+)?)\s*([a-z]+)?\s*$/.exec(text) ?? [];
  return Math.round((Number(count) * (UNITS_US[unit] ?? NaN)) / 1_000) * 1_000;
}

/** `values` are in the order of `TIMEOUTS`. */
export function parseTimeouts(values: readonly string[]): Timeouts {
  const entries = TIMEOUTS.map((name, i) => [name, parseTimeoutUs(name, values[i] ?? '')]);
  return Object.fromEntries(entries) as Timeouts;
}

/** Applies a request's own SET statements, because its later statements may already wait. */
export function applySetStatements(timeouts: Timeouts, sql: string): void {
  for (const statement of splitStatements(sql)) {
    const [, written = '', value = ''] = SET.exec(statement) ?? [];
    const name = TIMEOUTS.find((one) => one === written.toLowerCase());
    if (name !== undefined) timeouts[name] = parseTimeoutUs(name, value);
  }
}
