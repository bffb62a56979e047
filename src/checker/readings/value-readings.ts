// An object that was taken as a value or result by its usual name may be an envelope, such as
// `response: {status, body}`. The real value is then one of the fields inside it.

import {
  formatFieldOption,
  History,
  NULL_VALUE,
  OK,
  parseKeyedMap,
  parseOutcome,
  toCell,
  type UnusedField,
} from '../../history/index.ts';
import { isRecord } from '../../util/index.ts';
import { INSERTS, OVERWRITES } from './accesses.ts';
import { listOperationCells, listQueries, listUnusedFields, type Reading } from './reading.ts';

/** Returns the fields inside envelopes, without the values of objects that are the stored data. */
export function listEnvelopeFields(history: History): UnusedField[] {
  const { unusedFields = [], input, output } = history.columns;
  const inner = unusedFields.filter(({ envelope }) => envelope !== undefined);
  if (inner.length === 0) return [];
  // The formats define `{key, value}`.
  const isKeyed = (code: number): boolean => {
    const value = history.values.decode(code);
    return !isRecord(value) || parseKeyedMap(value) !== undefined;
  };
  if (history.columns.keys.length === 0 && input.every(isKeyed) && output.every(isKeyed)) return [];
  const { reads, writes } = classify(history);
  const stored = new Set(writes.map((index) => input[index]));
  const objects = reads.filter((index) => isRecord(history.values.decode(output[index]!)));
  const matches = objects.filter((index) => stored.has(output[index])).length;
  if (writes.length > 0 && 2 * matches <= objects.length && reads.length > 0) return inner;
  // The result of an update is still no data.
  const isQuery = listQueries(history);
  const isUpdate = (index: number): boolean => !isQuery[history.columns.f[index]!]!;
  return inner
    .filter(({ envelope }) => envelope!.role === 'output')
    .map((field) => ({
      ...field,
      cells: field.cells.map((cell, event) => (isUpdate(event >> 1) ? cell : NaN)),
    }));
}

/** Pairs each field that reads may have returned with each source of the written values. */
export function listValueReadings(history: History, inner: readonly UnusedField[]): Reading[] {
  if (inner.length === 0) return [];
  const { columns, values } = history;
  const { reads, writes } = classify(history);
  const collect = (field: UnusedField, operations: readonly number[]): Set<number> => {
    const cells = listOperationCells(field);
    return new Set(operations.map((index) => cells[index]!).filter((cell) => !Number.isNaN(cell)));
  };
  const recorded = (codes: Int32Array, operations: readonly number[]): Map<number, unknown> =>
    new Map(
      operations
        .map((index) => values.decode(codes[index]!) ?? null)
        .filter((value) => value !== null)
        .map((value) => [toCell(value), value]),
    );
  const [inputs, outputs] = [recorded(columns.input, writes), recorded(columns.output, reads)];
  const known = new Map([...inputs, ...outputs]);
  const unused = listUnusedFields(history);
  const results = [
    { field: undefined, cells: new Set(outputs.keys()) },
    ...(columns.fields!.chosenRoles.includes('output') ? [] : inner).map((field) => ({
      field,
      cells: collect(field, reads),
    })),
  ];
  const sources = [
    { field: undefined, cells: new Set(inputs.keys()) },
    ...(columns.fields!.chosenRoles.includes('input') ? [] : [...inner, ...unused]).map(
      (field) => ({ field, cells: collect(field, writes) }),
    ),
  ];
  return results.flatMap(({ field: result, cells: read }) =>
    sources.flatMap(({ field: source, cells: written }): Reading[] => {
      const envelope = result?.envelope ?? source?.envelope;
      const shared = [...read].filter((cell) => written.has(cell));
      if (envelope === undefined || shared.length === 0) return [];
      // Reads and writes also share their statuses and constants.
      const isStatus = (cell: number): boolean =>
        parseOutcome(result!.labels.get(cell) ?? cell, '') !== undefined;
      if (result === source && (written.size < 2 || shared.every(isStatus))) return [];
      const roles = [
        ...(source && source !== result ? [formatFieldOption(source.name, 'input')] : []),
        ...(result ? [formatFieldOption(result.name, result === source ? 'value' : 'output')] : []),
      ];
      return [
        {
          subject: 'value',
          options: roles,
          defaultOptions: [formatFieldOption(envelope.name, envelope.role)],
          support: 'plausible',
          apply: (other) => replaceValues(other, source, result, known),
        },
      ];
    }),
  );
}

/** Lists the successful queries, and all operations that store their argument. */
function classify(history: History): { readonly reads: number[]; readonly writes: number[] } {
  const { functions, f, status } = history.columns;
  const isQuery = listQueries(history);
  const isWrite = functions.map((name) => [...OVERWRITES, ...INSERTS].includes(name.toLowerCase()));
  const all = [...f.keys()];
  return {
    reads: all.filter((index) => isQuery[f[index]!]! && status[index] === OK),
    writes: all.filter((index) => isWrite[f[index]!]!),
  };
}

/** @param known The values behind the cells of the recorded arguments and results. */
function replaceValues(
  history: History,
  source: UnusedField | undefined,
  result: UnusedField | undefined,
  known: ReadonlyMap<number, unknown>,
): History {
  const { columns, values, dialect } = history;
  const { reads, writes } = classify(history);
  const [input, output] = [Int32Array.from(columns.input), Int32Array.from(columns.output)];
  // A hash stands in for a written value that was not kept, which no read returned.
  const toCode = (cell: number): number =>
    Number.isNaN(cell)
      ? NULL_VALUE
      : values.intern(
          known.get(cell) ?? result?.labels.get(cell) ?? source?.labels.get(cell) ?? cell,
        );
  const [written, read] = [source, result].map((field) => field && listOperationCells(field));
  for (const index of writes) {
    if (written !== undefined) input[index] = toCode(written[index]!);
    output[index] = input[index]!;
  }
  if (read !== undefined) for (const index of reads) output[index] = toCode(read[index]!);
  return new History({ ...columns, input, output }, dialect);
}
