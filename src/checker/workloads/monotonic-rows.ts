import type { Operation } from '../../history/history.ts';
import { momentOf, nanosecondsOf } from '../../history/formats/moment.ts';
import { compareNumerics, toNumeric, type Numeric } from '../../history/numeric.ts';
import { fact } from '../verdict/fact.ts';
import { noWriteSucceeded, vacuous, type Untested } from '../verdict/untested.ts';
import { finding, indicesOf } from './finding.ts';
import { groupByValue, identityOf, isMap } from './identity.ts';
import { counted, idOf, listed, text, toParameter } from './words.ts';
import { isOk, precedes, type Finding, type Judgement, type Workload } from './workload.ts';

interface Row {
  readonly value: Numeric;
  /** The timestamp as recorded, and as a number. */
  readonly stamp: unknown;
  readonly time: Numeric;
}

type Adds = ReadonlyMap<string | number, readonly Operation[]>;

/**
 * Each `add` inserts a row with the current maximum plus one and a database timestamp, and a read
 * returns all rows. In timestamp order the values must increase without duplicates, and the last
 * read must contain every acknowledged row.
 */
export const monotonicRows: Workload = {
  name: 'monotonic-rows',
  functions: ['add', 'read'],
  complaint(op) {
    if (!isOk(op)) return undefined;
    if (op.f === 'add')
      return (op.output ?? null) === null || addedValueOf(op) !== undefined
        ? undefined
        : 'the row {val, sts} as the result of an add, where val is a number';
    return parseRows(op.output) === undefined
      ? 'a list of {val, sts} as the result of a read, where val is a number and sts is a number or a date'
      : undefined;
  },
  judge(operations): Judgement {
    const reads = operations.filter((op) => op.f === 'read' && isOk(op));
    const last = reads.at(-1);
    if (last === undefined)
      return {
        procedure: 'inspecting the last read',
        findings: [],
        notes: [],
        undecided: 'no read succeeded',
      };
    const attempts = operations.filter(({ f }) => f === 'add');
    const acknowledged = attempts.filter(isOk);
    const withRow = acknowledged.filter((op) => addedValueOf(op) !== undefined);
    const adds = groupByValue(withRow, addedValueOf);
    const rows = parseRows(last.output)!;
    const shown = new Set(rows.map(({ value }) => identityOf(value)));
    const findings = withRow
      .filter((op) => precedes(op, last) && !shown.has(identityOf(addedValueOf(op))))
      .map((op) =>
        finding(
          'lost',
          [op.index, last.index],
          fact`${toParameter(addedValueOf(op)!)} was added and acknowledged (${idOf(op)}), but is missing from ${idOf(last)}, which started later.`,
        ),
      );
    // Later reads repeat the same rows, so each value is reported once.
    const byValue = new Map<string | number, Finding>();
    for (const [id, ops] of adds) if (ops.length > 1) byValue.set(id, addedTwice(ops));
    for (const read of reads)
      for (const [value, found] of findDisorder(read, adds)) byValue.set(identityOf(value), found);
    const silent = acknowledged.length - withRow.length;
    return {
      procedure: `inspecting the ${counted(rows.length, 'row')} of the last read`,
      findings: [...findings, ...byValue.values()],
      notes:
        silent === 0
          ? []
          : [`${counted(silent, 'add')} returned no row, so a lost row could not be detected.`],
      untested: findUntested(attempts, rows),
    };
  },
};

function findUntested(attempts: readonly Operation[], rows: readonly Row[]): Untested | undefined {
  if (rows.length > 0) return undefined;
  return attempts.some(isOk)
    ? vacuous('nothing-to-compare', 'the last read returned no row')
    : noWriteSucceeded(attempts.length, 'add');
}

const addedValueOf = ({ output }: Operation): Numeric | undefined =>
  toNumeric(isMap(output) ? output['val'] : output);

/**
 * Rows without timestamps are taken in the order of the list. Returns undefined if a row has
 * another shape.
 */
function parseRows(output: unknown): Row[] | undefined {
  const items: unknown = output === null ? [] : output;
  if (!Array.isArray(items) || !items.every(isMap)) return undefined;
  const hasStamps = items.some((item) => 'sts' in item);
  const rows: Row[] = [];
  for (const [place, item] of items.entries()) {
    const stamp = hasStamps ? item['sts'] : place;
    const [value, time] = [toNumeric(item['val']), toNumeric(stamp) ?? parseDate(stamp)];
    if (value === undefined || time === undefined) return undefined;
    rows.push({ value, stamp, time });
  }
  return rows;
}

function parseDate(stamp: unknown): bigint | undefined {
  const moment = momentOf(stamp);
  return moment === undefined ? undefined : nanosecondsOf(moment);
}

function addedTwice(adds: readonly Operation[]): Finding {
  return finding(
    'duplicated',
    indicesOf(adds),
    fact`${listed(adds, idOf)} each added the value ${toParameter(addedValueOf(adds[0]!)!)}.`,
  );
}

/**
 * Finds duplicate and out-of-order values in a read. Rows with equal timestamps may have been added
 * in either order.
 */
function findDisorder(read: Operation, adds: Adds): [Numeric, Finding][] {
  const rows = parseRows(read.output)!.sort(
    (a, b) => compareNumerics(a.time, b.time) || compareNumerics(a.value, b.value),
  );
  return rows.flatMap((b, at): [Numeric, Finding][] => {
    const a = rows[at - 1];
    const order = a === undefined ? -1 : compareNumerics(a.value, b.value);
    if (a === undefined || order < 0) return [];
    const writers = [a, b].flatMap(({ value }) => adds.get(identityOf(value)) ?? []);
    const found = finding(
      order === 0 ? 'duplicated' : 'out of order',
      indicesOf([...writers, read]),
      order === 0
        ? fact`${idOf(read)} contains ${toParameter(a.value)} twice.`
        : fact`${idOf(read)} contains ${toParameter(b.value)} with a later timestamp than ${toParameter(a.value)} (${text(b.stamp)} after ${text(a.stamp)}).`,
    );
    return [[b.value, found]];
  });
}
