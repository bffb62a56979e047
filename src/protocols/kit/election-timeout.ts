import { row } from './config/config-rows.ts';
import type { ConfigRow } from './config/config-table.ts';
import { DURATION_PATTERN, durationUs } from './config/durations.ts';
import { ConfigError } from './protocol.ts';

const DURATION = { type: 'string', pattern: DURATION_PATTERN.source };

/** `[min, max]`, or one duration for the minimum and its double; whether they can work is judged with the heartbeat. */
export function electionTimeout(
  preset: readonly [string, string],
  sentence: string,
): ConfigRow<readonly [number, number], 'Us'> {
  const parse = (key: string, value: unknown, model: string): readonly [number, number] => {
    if (!Array.isArray(value)) {
      const minUs = durationUs(key, value);
      return [minUs, 2 * minUs];
    }
    if (value.length !== 2)
      throw new ConfigError(key, `${key} lists ${value.length} durations`, `write ${model}`);
    return [durationUs(key, value[0]), durationUs(key, value[1])];
  };
  const pair = { type: 'array', items: DURATION, minItems: 2, maxItems: 2 };
  const schema = { anyOf: [DURATION, pair] };
  const type = '[min, max], or the minimum alone';
  return row({ type, unit: 'Us', schema, parse }, preset, sentence);
}

/** The parsed timeouts: they are drawn uniformly from [min, max). */
export interface ElectionTimeouts {
  readonly electionTimeoutMinUs: number;
  readonly electionTimeoutMaxUs: number;
}

/**
 * Timeouts that are spread over half of the largest give each election a good chance, and then there must be a leader so
 * many of them after the last disturbance; spread less, split votes last the longer (Raft §9.3).
 */
const BOUND_TIMEOUTS = 10;

/** Virtual µs within which servers that nothing disturbs come to a leader. */
export function electionBoundUs({
  electionTimeoutMinUs: minUs,
  electionTimeoutMaxUs: maxUs,
}: ElectionTimeouts): number {
  const crowding = Math.max(1, maxUs / 2 / (maxUs - minUs));
  return Math.round(BOUND_TIMEOUTS * maxUs * crowding);
}

/** Timeouts with which no leader could be found, or stay. @throws ConfigError */
export function refuseUselessTimeouts({
  electionTimeoutMinUs: shortestUs,
  electionTimeoutMaxUs: longestUs,
  heartbeatUs,
}: ElectionTimeouts & { readonly heartbeatUs: number }): void {
  const minMs = shortestUs / 1_000;
  if (shortestUs === 0)
    throw new ConfigError(
      'electionTimeout',
      'an election timeout of 0 elects for ever',
      'write [150ms, 300ms]',
    );
  if (longestUs <= shortestUs)
    throw new ConfigError(
      'electionTimeout',
      'the election timeout has no room for chance: its maximum is not above its minimum, and split votes would repeat',
      `write [${minMs}ms, ${2 * minMs}ms]`,
    );
  if (heartbeatUs === 0 || heartbeatUs >= shortestUs)
    throw new ConfigError(
      'heartbeat',
      `a heartbeat every ${heartbeatUs / 1_000} ms cannot keep followers with an election timeout of ${minMs} ms from campaigning`,
      `write a heartbeat well below it, for example ${Math.floor(minMs / 3)}ms`,
    );
}
