// An unused field may be the key, or a part of it. A store that mixes up its tenants differs from a
// correct store with several hosts only in the name of one field, so both are tried.

import {
  ABSENT,
  History,
  isTextCell,
  NO_KEY,
  NULL_VALUE,
  OK,
  type UnusedField,
} from '../../history/index.ts';
import { getOrCreate } from '../../util/index.ts';
import { READS } from '../recognition/independent-keys.ts';
import { ACQUIRES, RELEASES } from '../recognition/unused-input.ts';
import { findAccesses, listEvents } from './accesses.ts';
import { isStatus } from './outcome-readings.ts';
import {
  describeRole,
  getLabel,
  hasResult,
  isFixedPer,
  listOperationCells,
  listQueries,
  occursOn,
  type Reading,
} from './reading.ts';

/** Under the real key, stale reads are the exception: at most this many, or this share. */
const MAX_STALE_READS = 2;
const MAX_STALE_SHARE = 0.05;
/** With more values that are each acquired once, a field names the grant and not the lock. */
const MAX_UNCONTESTED_LOCKS = 3;

/** @param normalize Returns the history as the model reads it. */
export function listKeyReadings(
  recorded: History,
  unusedFields: readonly UnusedField[],
  normalize: (history: History) => History,
): Reading[] {
  const fields = [...unusedFields, ...listLockValues(recorded)];
  if (fields.length === 0) return [];
  const history = normalize(recorded);
  return fields.flatMap((field): Reading[] => {
    const cells = listOperationCells(field);
    if (!mayBeKey(history, field, cells)) return [];
    const support = traceValues(history, cells);
    return [
      {
        ...describeRole(field, 'key'),
        support: support ?? 'possible',
        needsKnownStart: support === undefined,
        isStricter: namesGrants(history, cells),
        apply: (other) => splitByKey(normalize(other), field, cells),
      },
    ];
  });
}

/** The model does not use the value of an acquire, which may name the lock unless it is the holder. */
function listLockValues(history: History): UnusedField[] {
  const { functions, input, keys } = history.columns;
  if (keys.length > 0 || !functions.some((f) => ACQUIRES.includes(f.toLowerCase()))) return [];
  const isName = (code: number): boolean => typeof history.values.decode(code) === 'string';
  if (!input.every(isName) || isFixedPer(history.columns.process, Float64Array.from(input)))
    return [];
  const cells = new Float64Array(2 * history.length).map((_, event) => input[event >> 1]!);
  return [{ name: 'value', cells, labels: new Map() }];
}

function mayBeKey(history: History, field: UnusedField, cells: Float64Array): boolean {
  const { functions, f, status } = history.columns;
  const isStable = cells.every((cell, index) => {
    const requested = field.cells[2 * index]!;
    return Number.isNaN(requested) || requested === cell;
  });
  // These operations show the state, so they must name their key.
  const observers = listQueries(history).map(
    (isQuery, name) => isQuery || RELEASES.includes(functions[name]!),
  );
  if (!isStable || (observers.includes(true) && !occursOn(history, cells, observers))) return false;
  if (!cells.some((cell, index) => status[index] === OK && !Number.isNaN(cell)))
    return cells.some(
      (cell, index) => !Number.isNaN(field.cells[2 * index]) && !isStatus(getLabel(field, cell)),
    );
  // Every read that returns a value has the same status.
  const found = new Set(
    cells.filter((_, index) => observers[f[index]!]! && hasResult(history, index)),
  );
  return (
    found.size > 1 || !cells.every((cell) => Number.isNaN(cell) || isStatus(getLabel(field, cell)))
  );
}

function namesGrants({ columns: { functions, f } }: History, cells: Float64Array): boolean {
  const acquired = cells.filter((_, index) => ACQUIRES.includes(functions[f[index]!]!));
  return acquired.length > MAX_UNCONTESTED_LOCKS && new Set(acquired).size === acquired.length;
}

/** Follows each observed value back to its stores. Returns undefined if one came from another key. */
function traceValues(history: History, cells: Float64Array): Reading['support'] | undefined {
  const { key, invoke, complete, status, functions, f, output, hasTimeReversal } = history.columns;
  const { listStored, listObserved } = findAccesses(history);
  /** By recorded key and value, the last completion of a store under each value of the field. */
  const stores = new Map<string, Map<number, number>>();
  /** By key and value of the field, the last invocation of a store that has completed. */
  const overwritten = new Map<string, number>();
  const oldestVisible = new Int32Array(history.length);
  const store = (index: number): void => {
    for (const code of listStored(index)) {
      const ends = getOrCreate(stores, `${key[index]!} ${code}`, () => new Map<number, number>());
      ends.set(cells[index]!, Math.max(ends.get(cells[index]!) ?? 0, complete[index]!));
    }
  };
  // The order of the lines is in doubt too, so any store may be the source.
  if (hasTimeReversal === true) for (let index = 0; index < history.length; index++) store(index);
  let [traced, stale] = [0, 0];
  for (const event of listEvents(history)) {
    const index = event >> 1;
    const object = `${key[index]!} ${cells[index]!}`;
    if ((event & 1) === 0) {
      store(index);
      oldestVisible[index] = overwritten.get(object) ?? -1;
      continue;
    }
    for (const code of listObserved(index)) {
      const ends = stores.get(`${key[index]!} ${code}`);
      const end = ends?.get(cells[index]!);
      if (ends !== undefined && end === undefined && code !== NULL_VALUE) return undefined;
      if (end === undefined && code !== NULL_VALUE) continue;
      traced++;
      const isPlainRead = READS.includes(functions[f[index]!]!) && code === output[index];
      if (isPlainRead && (end ?? -1) < oldestVisible[index]!) stale++;
    }
    if (status[index] === OK && listStored(index).some((code) => code !== ABSENT))
      overwritten.set(object, Math.max(overwritten.get(object) ?? -1, invoke[index]!));
  }
  const isRare = stale <= Math.max(MAX_STALE_READS, MAX_STALE_SHARE * traced);
  return traced > 0 && isRare ? 'plausible' : 'possible';
}

function splitByKey(
  { columns, dialect }: History,
  field: UnusedField,
  cells: Float64Array,
): History {
  const indices = new Map<string, number>();
  const keys: unknown[] = [];
  const key = columns.key.map((recorded, index) => {
    const name = `${recorded} ${cells[index]!}`;
    if (recorded === NO_KEY && Number.isNaN(cells[index])) return NO_KEY;
    return getOrCreate(indices, name, () => {
      const cell = cells[index]!;
      const isNumber = !isTextCell(cell) && !Number.isNaN(cell);
      const part = field.labels.get(cell) ?? (isNumber ? cell : `(${field.name} ${keys.length})`);
      return keys.push(recorded === NO_KEY ? part : [columns.keys[recorded], part]) - 1;
    });
  });
  return new History({ ...columns, key, keys }, dialect);
}
