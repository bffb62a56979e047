import { stripVTControlCharacters } from 'node:util';

import type { IndexedRow } from './run-record.ts';

/** One call of a logger, which may have printed several lines. */
export interface LogEntry {
  readonly row: IndexedRow;
  readonly text: string;
  readonly isProblem: boolean;
}

const PROBLEM =
  /err|fail|fatal|warn|exception|refused|time[d ]*out|\bE[A-Z]{4,}\b|lost|closed|cannot/i;
/** The fields that JSON loggers add to every line. */
const STANDARD_FIELDS = /^(?:level|time|timestamp|pid|hostname|name|v|msg|message|stack)$/;
const PINO_WARN = 40;

/** Joins each line with its continuation lines, of which only `error.cause` is kept. */
export function listLogEntries(rows: readonly IndexedRow[]): LogEntry[] {
  const entries: LogEntry[] = [];
  for (const row of rows) {
    const line = stripVTControlCharacters(String(row.payload));
    const last = entries.at(-1);
    const isContinuation =
      last?.row.event === row.event && last.row.node === row.node && /^(?:\s|[}\]]|$)/.test(line);
    const cause = /^\s+(?:\[cause\]|cause): (\w.*?)(?: \{)?,?$/.exec(line)?.[1];
    if (isContinuation && cause !== undefined)
      entries[entries.length - 1] = { ...last, text: `${last.text} (cause: ${cause})` };
    else if (!isContinuation && line.trim() !== '') entries.push({ row, ...readLine(line.trim()) });
  }
  return entries;
}

/** Reduces a line of a JSON logger to its message and the user's own fields. */
function readLine(line: string): Omit<LogEntry, 'row'> {
  const fields = parseObject(line);
  if (fields === null) return { text: line, isProblem: PROBLEM.test(line) };
  const { level, msg, message = msg } = fields;
  const own = Object.entries(fields)
    .filter(([key]) => !STANDARD_FIELDS.test(key))
    .map(([key, value]) => `${key}=${formatField(value)}`);
  const text = [...(typeof message === 'string' ? [message] : []), ...own].join(' ');
  const isProblem =
    typeof level === 'number' ? level >= PINO_WARN : PROBLEM.test(`${String(level)} ${text}`);
  return { text, isProblem };
}

function formatField(value: unknown): string {
  if (typeof value === 'string') return value;
  const { message, cause } = Object(value) as Readonly<Record<string, unknown>>;
  if (typeof message !== 'string') return JSON.stringify(value);
  return cause === undefined ? message : `${message} (cause: ${formatField(cause)})`;
}

function parseObject(line: string): Readonly<Record<string, unknown>> | null {
  if (!line.startsWith('{')) return null;
  try {
    return JSON.parse(line) as Record<string, unknown>;
  } catch {
    return null;
  }
}
