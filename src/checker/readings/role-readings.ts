// An unused field may be a fencing token or another result, an argument, the holder of a lock, or a
// condition.

import {
  ABSENT,
  History,
  isTextCell,
  NameTable,
  NULL_VALUE,
  OK,
  toCell,
  type UnusedField,
} from '../../history/index.ts';
import { ACQUIRES, RELEASES } from '../recognition/unused-input.ts';
import { INSERTS, listEvents, OVERWRITES } from './accesses.ts';
import { isStatus } from './outcome-readings.ts';
import {
  describeRole,
  getLabel,
  listOperationCells,
  listQueries,
  occursOn,
  type Reading,
} from './reading.ts';

export const COUNTS: readonly string[] = ['add', 'increment', 'inc', 'decrement', 'dec'];

export function listRoleReadings(history: History, fields: readonly UnusedField[]): Reading[] {
  if (fields.length === 0) return [];
  const { columns, values } = history;
  const { f, status, input, output } = columns;
  const select = (...names: string[]): boolean[] =>
    columns.functions.map((name) => names.includes(name.toLowerCase()));
  const [queries, counts] = [listQueries(history), select(...COUNTS)];
  const [acquires, releases] = [select(...ACQUIRES), select(...RELEASES)];
  const stores = select(...COUNTS, ...OVERWRITES, ...INSERTS);
  const updates = queries.map((isQuery) => !isQuery);
  let recorded: Map<number, number> | undefined;
  /** Only the first texts of a field are kept, but one that matters is also a recorded value. */
  const getRecorded = (): Map<number, number> =>
    (recorded ??= new Map(
      [...new Set([...input, ...output])]
        .filter((code) => code !== ABSENT)
        .map((code) => [toCell(values.decode(code)), code]),
    ));
  return fields.flatMap((field) => {
    const cells = listOperationCells(field);
    const has = (index: number): boolean => !Number.isNaN(cells[index]);
    const isOn = (names: boolean[]): boolean => occursOn(history, cells, names);
    const toCode = (cell: number): number =>
      getRecorded().get(cell) ?? values.intern(getLabel(field, cell) ?? cell);
    const isNumber = !cells.some(isTextCell);
    const differsOnReads = (): boolean =>
      cells.some(
        (cell, index) =>
          queries[f[index]!]! &&
          status[index] === OK &&
          has(index) &&
          toCode(cell) !== output[index],
      );
    const lacksArgument = (index: number): boolean =>
      stores[f[index]!]! && has(index) && (input[index] === ABSENT || input[index] === NULL_VALUE);
    const readings: Reading[] = [];
    if (!isOn(queries) && cells.some((_, index) => lacksArgument(index)))
      readings.push({
        ...describeRole(field, 'input'),
        support: 'likely',
        apply: ({ columns: other, dialect }) => {
          const codes = other.input.map((code, at) =>
            lacksArgument(at) ? toCode(cells[at]!) : code,
          );
          return new History({ ...other, input: codes }, dialect);
        },
      });
    const isToken = isNumber && isOn(acquires);
    const isCount = isNumber && isOn(counts) && !differsOnReads();
    if (isToken || isCount || (!isOn(updates) && differsOnReads()))
      readings.push({
        ...describeRole(field, 'output'),
        support:
          isToken || isCount || cells.some((cell) => isRecordedValue(getRecorded(), cell))
            ? 'likely'
            : 'possible',
        isStricter: isToken || isCount,
        apply: ({ columns: other, dialect }) => {
          // Once the results are mapped, a counter would take an echo for its count.
          const codes = other.output.map((code, at) =>
            has(at) ? toCode(cells[at]!) : counts[f[at]!]! && code === input[at] ? ABSENT : code,
          );
          const use = { ...other.fields!, hasMappedResults: true };
          return new History({ ...other, output: codes, fields: use }, dialect);
        },
      });
    if (isOn(releases) && hasRepeats(cells)) readings.push(readAsHolder(field, cells));
    return readings;
  });
}

const isRecordedValue = (recorded: ReadonlyMap<number, number>, cell: number): boolean =>
  !Number.isNaN(cell) && recorded.has(cell);

const hasRepeats = (cells: Float64Array): boolean => new Set(cells).size < cells.length;

function readAsHolder(field: UnusedField, cells: Float64Array): Reading {
  return {
    ...describeRole(field, 'client'),
    support: 'possible',
    apply({ columns, dialect }) {
      const names = new NameTable([...columns.processes]);
      const process = columns.process.map((own, index) => {
        const label = getLabel(field, cells[index]!);
        if (Number.isNaN(label)) return own;
        return names.index(typeof label === 'string' ? label : cells[index]!);
      });
      return new History({ ...columns, process, processes: names.names }, dialect);
    },
  };
}

/** No model checks the condition or the fencing token of an update, so a field that may be one prevents a pass. */
export function listConditionReadings(history: History, fields: readonly UnusedField[]): Reading[] {
  const { status, input } = history.columns;
  const queries = listQueries(history);
  if (!queries.includes(true)) return [];
  // For a cas, this is the expected value.
  const getArgument = (index: number): number =>
    toCell([history.values.decode(input[index]!)].flat()[0] ?? null);
  return fields.flatMap((field): Reading[] => {
    const cells = listOperationCells(field).map((cell, at) => (status[at] === OK ? cell : NaN));
    const distinct = [...new Set(cells)].filter((cell) => !Number.isNaN(cell));
    if (distinct.every((cell) => isStatus(getLabel(field, cell)))) return [];
    const isEcho =
      distinct.length > 1 &&
      cells.every((cell, at) => Number.isNaN(cell) || cell === getArgument(at));
    if (isEcho || (occursOn(history, cells, queries) && !decreases(history, cells))) return [];
    return [
      {
        ...describeRole(field, 'ignore'),
        options: [],
        support: 'possible',
        isStricter: true,
        apply: () => undefined,
      },
    ];
  });
}

/** Whether an update has a lower number than one of the same key that had already completed. */
function decreases(history: History, cells: Float64Array): boolean {
  const { f, key } = history.columns;
  const queries = listQueries(history);
  const highest = new Map<number, number>();
  for (const event of listEvents(history)) {
    const index = event >> 1;
    const [cell, before = -Infinity] = [cells[index]!, highest.get(key[index]!)];
    if (queries[f[index]!]! || Number.isNaN(cell) || isTextCell(cell)) continue;
    if (event % 2 === 1) highest.set(key[index]!, Math.max(before, cell));
    else if (cell < before) return true;
  }
  return false;
}
