import { row } from './config/config-rows.ts';
import type { ConfigRow } from './config/config-table.ts';
import { DURATION_PATTERN, durationUs } from './config/durations.ts';
import { ConfigError } from './protocol.ts';

const DURATION = { type: 'string', pattern: DURATION_PATTERN.source };

/**
 * A config row for `[min, max]`. A single duration means `[min, 2 * min]`.
 * {@link validateElectionTimeouts} checks the range against the heartbeat interval.
 */
export function electionTimeout(
  preset: readonly [string, string],
  description: string,
): ConfigRow<readonly [number, number], 'Us'> {
  const parse = (key: string, value: unknown, sample: string): readonly [number, number] => {
    if (!Array.isArray(value)) {
      const minUs = durationUs(key, value);
      return [minUs, 2 * minUs];
    }
    if (value.length !== 2)
      throw new ConfigError(key, `${key} lists ${value.length} durations`, `write ${sample}`);
    return [durationUs(key, value[0]), durationUs(key, value[1])];
  };
  const pair = { type: 'array', items: DURATION, minItems: 2, maxItems: 2 };
  const schema = { anyOf: [DURATION, pair] };
  const type = '[min, max], or only the minimum';
  return row({ type, unit: 'Us', schema, parse }, preset, description);
}

/** The parsed range. Each timeout is sampled uniformly from [min, max). */
export interface ElectionTimeouts {
  readonly electionTimeoutMinUs: number;
  readonly electionTimeoutMaxUs: number;
}

/**
 * A leader must be elected within this many maximum timeouts after the last fault. This assumes
 * that the range covers half of the maximum. With a narrower range, split votes repeat for longer
 * (Raft §9.3).
 */
const BOUND_TIMEOUTS = 10;

/** Returns the virtual time in µs within which fault-free servers elect a leader. */
export function electionBoundUs({
  electionTimeoutMinUs: minUs,
  electionTimeoutMaxUs: maxUs,
}: ElectionTimeouts): number {
  const crowding = Math.max(1, maxUs / 2 / (maxUs - minUs));
  return Math.round(BOUND_TIMEOUTS * maxUs * crowding);
}

/**
 * @throws ConfigError if these timeouts prevent a leader from being elected or staying in office
 */
export function validateElectionTimeouts({
  electionTimeoutMinUs: shortestUs,
  electionTimeoutMaxUs: longestUs,
  heartbeatUs,
}: ElectionTimeouts & { readonly heartbeatUs: number }): void {
  const minMs = shortestUs / 1_000;
  if (shortestUs === 0)
    throw new ConfigError(
      'electionTimeout',
      'an election timeout of 0 causes endless elections',
      'write [150ms, 300ms]',
    );
  if (longestUs <= shortestUs)
    throw new ConfigError(
      'electionTimeout',
      'the election timeout is not randomized: its maximum is not above its minimum, so split votes would repeat',
      `write [${minMs}ms, ${2 * minMs}ms]`,
    );
  if (heartbeatUs === 0 || heartbeatUs >= shortestUs)
    throw new ConfigError(
      'heartbeat',
      `a heartbeat every ${heartbeatUs / 1_000} ms cannot stop followers with an election timeout of ${minMs} ms from starting elections`,
      `set heartbeat well below the election timeout, for example ${Math.floor(minMs / 3)}ms`,
    );
}
