import { ABSENT, isNumeric, NEVER, NULL_VALUE, OK, History } from '../../history/index.ts';
import type { CheckOptions } from '../check-options.ts';
import { READS } from './independent-keys.ts';
import { readValues, type NormalizedHistory } from './read-values.ts';

const WRITES: readonly string[] = ['write', 'put', 'w', 'set'];
const COUNTS: readonly string[] = ['add', 'increment', 'inc', 'decrement', 'dec'];

/**
 * Lists the assumptions that the verdict depends on. `history` must already have the dialect in
 * which it is checked.
 */
export function listAssumptions(reading: NormalizedHistory, history: History): string[] {
  const ignored = findIgnoredNilRead(history);
  if (ignored === undefined) return [...reading.assumptions];
  const { write, read } = ignored;
  return [
    ...reading.assumptions,
    `#${read} returned nil after #${write} had written a value. Reads of nil are ignored, as in Jepsen's checker. ` +
      'If nil means that the value was missing, pass --nil-read value (nilRead: "value").',
  ];
}

/** Adds a gap if a suspicious read of nil is ignored, unless the options ask for that. */
export function markIgnoredNilRead(
  history: History,
  { nilRead, independent }: Pick<CheckOptions, 'nilRead' | 'independent'>,
): History {
  const { columns, dialect } = history;
  if (nilRead !== undefined || dialect.nilRead !== 'unknown') return history;
  if (!columns.functions.some((f) => [...WRITES, ...COUNTS].includes(f.toLowerCase())))
    return history;
  const ignored = findIgnoredNilRead(readValues(history, independent).history);
  if (ignored === undefined) return history;
  const cause = `the nil that #${ignored.read} read was ignored (choose --nil-read value or --nil-read unknown)`;
  return new History(
    { ...columns, gaps: [...(columns.gaps ?? []), { missing: 'operations', cause }] },
    dialect,
  );
}

/**
 * Finds the first ignored read of nil that started after a write had completed. Nil is not
 * suspicious before the first write, or in a history that writes nil or deletes.
 */
function findIgnoredNilRead(history: History): { write: number; read: number } | undefined {
  const { columns, dialect, length } = history;
  if (dialect.nilRead !== 'unknown') return undefined;
  const isCounter = readsCounts(history);
  const writes = isCounter ? COUNTS : WRITES;
  const kinds = columns.functions.map((f) => (READS.includes(f) ? 1 : writes.includes(f) ? 2 : 0));
  if (!columns.functions.every((f, index) => kinds[index] !== 0 || f === 'cas')) return undefined;
  /** For each key, the write that completed first. */
  const written = new Map<number, number>();
  for (let index = 0; index < length; index++) {
    if (kinds[columns.f[index]!] !== 2) continue;
    const value = columns.input[index]!;
    if (!isCounter && (value === NULL_VALUE || value === ABSENT)) return undefined;
    if (columns.status[index] !== OK) continue;
    const key = columns.key[index]!;
    const ended = columns.complete[index]!;
    if (ended < columns.complete[written.get(key) ?? -1]! || !written.has(key))
      written.set(key, index);
  }
  for (let read = 0; read < length; read++) {
    if (kinds[columns.f[read]!] !== 1 || columns.status[read] !== OK) continue;
    const result = columns.output[read]!;
    if (result !== NULL_VALUE && result !== ABSENT) continue;
    const write = written.get(columns.key[read]!);
    if (write !== undefined && (columns.complete[write] ?? NEVER) < columns.invoke[read]!)
      return { write, read };
  }
  return undefined;
}

/** Tells a counter from a set, which also has `add`. */
function readsCounts({ columns, values }: History): boolean {
  const { functions, f, output } = columns;
  return (
    functions.some((name) => COUNTS.includes(name)) &&
    functions.every((name) => COUNTS.includes(name) || READS.includes(name)) &&
    output.some((code, at) => READS.includes(functions[f[at]!]!) && isNumeric(values.decode(code)))
  );
}
