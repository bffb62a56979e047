import { COMMIT_FIELD, LOG_FIELD, LOG_FIRST_FIELD } from '../../protocols/index.ts';
import type { Fields } from '../../report/html/state-delta.ts';

/** One node's replica of a replicated log. */
export interface NodeLog {
  readonly node: number;
  readonly first: number;
  readonly commit: number;
  /** Each entry is its term followed by its command, such as `3 write x 2`. */
  readonly entries: readonly string[];
}

/** Extracts the log from a node's fields. Returns null if the node has no log. */
export function extractLog(node: number, fields: Fields): NodeLog | null {
  const entries = fields[LOG_FIELD];
  if (!Array.isArray(entries)) return null;
  return {
    node,
    first: Number(fields[LOG_FIRST_FIELD] ?? 1),
    commit: Number(fields[COMMIT_FIELD] ?? 0),
    entries: entries as readonly string[],
  };
}

export function parseTerm(entry: string): string {
  return entry.slice(0, entry.indexOf(' ') >>> 0);
}

export function entryAt({ first, entries }: NodeLog, index: number): string | undefined {
  return entries[index - first];
}

/** Returns the indexes at which the logs have different entries, in ascending order. */
export function findConflicts(logs: readonly NodeLog[]): number[] {
  const from = Math.min(...logs.map(({ first }) => first));
  const to = Math.max(...logs.map(({ first, entries }) => first + entries.length - 1));
  const found: number[] = [];
  for (let index = from; index <= to; index += 1) {
    const held = logs.map((log) => entryAt(log, index)).filter((entry) => entry !== undefined);
    if (new Set(held).size > 1) found.push(index);
  }
  return found;
}
