import type { Disk } from '../../../sim/index.ts';
import { ConfigError } from '../../kit/protocol.ts';
import type { Entry } from './entry.ts';
import type { SegmentHeader } from './log-replay.ts';

/** The terms of a log's entries, starting at index 1, for example `[1, 1, 4]`. */
export type LogTerms = readonly number[];

/**
 * Parses a scenario's `logs:` key, which has one log per server in topology order. A correct
 * cluster must be able to produce the logs: terms never decrease, and Log Matching holds.
 * @throws ConfigError if the logs are malformed or impossible.
 */
export function parseLogs(value: unknown, serverCount: number): readonly LogTerms[] {
  const fail = (reason: string, fix: string): never => {
    throw new ConfigError('logs', reason, fix);
  };
  if (!Array.isArray(value) || !value.every(isLog))
    return fail(
      'logs must be a list of logs, each a non-decreasing list of terms (integers of 1 or more)',
      'give one log per server, for example [[1, 1, 2], [1, 1], []]',
    );
  if (value.length > serverCount)
    return fail(
      `there are ${value.length} logs for ${serverCount} servers`,
      'remove some, or add servers to the topology',
    );
  const before = new Map<string, number>();
  for (const log of value)
    for (const [i, term] of log.entries()) {
      const entry = `${i + 1}/${term}`;
      const prevTerm = log[i - 1] ?? 0;
      if ((before.get(entry) ?? prevTerm) !== prevTerm)
        return fail(
          `two logs have an entry of term ${term} at index ${i + 1}, but different entries before it`,
          'make the logs identical up to that entry (Log Matching), or use another term',
        );
      before.set(entry, prevTerm);
    }
  return value;
}

function isLog(value: unknown): value is number[] {
  return (
    Array.isArray(value) &&
    value.every(
      (term, i) =>
        Number.isSafeInteger(term) &&
        (term as number) >= Math.max(1, (value[i - 1] as number) || 1),
    )
  );
}

/**
 * Writes a server's initial log to its empty disk. Every server starts in the highest term of any
 * log.
 */
export function plantLog(disk: Disk, logs: readonly LogTerms[], server: number): void {
  disk.put('state', { term: Math.max(...logs.flat(), 0), votedFor: null });
  disk.append('log-0', { baseIndex: 0, baseTerm: 0, boot: 0 } satisfies SegmentHeader);
  const terms = logs[server] ?? [];
  for (const [i, term] of terms.entries())
    disk.append('log-0', {
      index: i + 1,
      term,
      prevTerm: terms[i - 1] ?? 0,
      // No client writes this key, so the entry does not affect the history.
      command: { session: 0, sequence: 0, f: 'write', key: 'planted', value: `${i + 1}/${term}` },
      membership: null,
      timeUs: 0,
    } satisfies Entry);
}
