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
import { INSERTS, OVERWRITES } from './accesses.ts';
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

/** A field that only updates have may be their condition or their token, which no model checks. */
export function listConditionReadings(history: History, fields: readonly UnusedField[]): Reading[] {
  const { status, input } = history.columns;
  const queries = listQueries(history);
  const hasQueries = queries.includes(true);
  return fields.flatMap((field): Reading[] => {
    const cells = listOperationCells(field);
    const isExplained = (cell: number, index: number): boolean =>
      Number.isNaN(cell) ||
      status[index] !== OK ||
      isStatus(getLabel(field, cell)) ||
      // It repeats the argument, or the expected value of a cas.
      cell === toCell([history.values.decode(input[index]!) ?? null].flat()[0] ?? null);
    if (!hasQueries || occursOn(history, cells, queries) || cells.every(isExplained)) return [];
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
