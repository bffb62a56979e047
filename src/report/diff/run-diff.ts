// Overview: Compares two recorded runs for `splitbrain diff`. This file finds the first divergent
// trace row and the differences in faults, verdicts and operations. `align.ts` realigns the
// remaining rows with patience diff, and `diff-text.ts` formats the result.

import { getVerdictLabel } from '../../scenario/index.ts';
import { firstDivergence, Kind, type Fault, type TraceRow } from '../../sim/index.ts';
import { describeFaultExactly } from '../text/describe-fault.ts';
import { formatOutcome, formatRequest } from '../../history/index.ts';
import { findOperationRows } from '../trace/operation-rows.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import { align } from './align.ts';

/** A row index in each run, or -1 if that run has no such row. */
export interface RowPair {
  readonly a: number;
  readonly b: number;
}

interface VerdictDifference {
  readonly property: string;
  /** The verdict in each run, or `absent`. */
  readonly a: string;
  readonly b: string;
}

/**
 * An operation whose request or result differs from the one with the same index in the other run.
 */
interface OperationDifference {
  readonly operation: number;
  readonly a: string;
  readonly b: string;
}

/** A half-open range of rows in each run. `equal` means that they match except for their times. */
export interface RowStretch {
  readonly equal: boolean;
  readonly a: readonly [from: number, to: number];
  readonly b: readonly [from: number, to: number];
}

export interface RunDiff {
  /** Number of leading events for which the trace hashes are equal. */
  readonly equalEvents: number;
  readonly first: RowPair;
  /**
   * The first row in which a node behaves differently. It can follow `first`, because a changed
   * fault appears in the trace before it has an effect.
   */
  readonly firstActing: RowPair | null;
  readonly scheduleOnlyA: readonly string[];
  readonly scheduleOnlyB: readonly string[];
  readonly verdicts: readonly VerdictDifference[];
  readonly operations: readonly OperationDifference[];
  readonly operationCounts: readonly [a: number, b: number];
  /** The alignment of the rows from the first difference on. */
  readonly stretches: readonly RowStretch[];
}

/** Compares two runs. Returns null if their traces are identical. */
export function diffRuns(a: RecordedRun, b: RecordedRun): RunDiff | null {
  const divergence = firstDivergence(a.result.trace, b.result.trace);
  if (divergence === null) return null;
  const start = findFirstDifferentRow(divergence.left ?? divergence.right, a, b);
  const first = {
    a: divergence.left === null ? -1 : start,
    b: divergence.right === null ? -1 : start,
  };
  return {
    equalEvents: divergence.event - 1,
    first,
    firstActing: firstActing(a, b),
    ...diffSchedules(a.result.schedule, b.result.schedule),
    verdicts: diffVerdicts(a, b),
    operations: diffOperations(a, b),
    operationCounts: [a.result.history.length, b.result.history.length],
    stretches: alignRowsFrom(start, a, b),
  };
}

/**
 * Returns the index of the first differing row. It is the same in both runs, because their prefixes
 * are equal.
 */
function findFirstDifferentRow(row: TraceRow | null, a: RecordedRun, b: RecordedRun): number {
  const [left, right] = [a.result.trace, b.result.trace];
  const commonRows = Math.min(left.keptRows(), right.keptRows());
  let index = Math.min(left.firstRowOf(row!.event), right.firstRowOf(row!.event));
  while (
    index < commonRows &&
    getRowKey(left.row(index), a, true) === getRowKey(right.row(index), b, true)
  )
    index += 1;
  return index;
}

/**
 * Returns a comparison key from the row's kind, nodes and payload digest. `timed` adds its event
 * number and time.
 */
function getRowKey(row: TraceRow, { names }: RecordedRun, timed: boolean): string {
  const { kind, node, peer, digest, a } = row;
  const reason = kind === Kind.DROP ? a : '';
  const when = timed ? `${row.event} ${row.timeUs} ${row.draws} ${a}` : '';
  return `${kind} ${names[node] ?? ''} ${names[peer] ?? ''} ${digest} ${reason} ${when}`;
}

function firstActing(a: RecordedRun, b: RecordedRun): RowPair | null {
  const [left, right] = [new NodeRows(a), new NodeRows(b)];
  for (;;) {
    const pair = { a: left.next(), b: right.next() };
    if (pair.a < 0 && pair.b < 0) return null;
    if (pair.a < 0 || pair.b < 0 || left.key !== right.key) return pair;
  }
}

/** Iterates over the rows that belong to a node. */
class NodeRows {
  key = '';
  readonly #run: RecordedRun;
  #index = -1;

  constructor(run: RecordedRun) {
    this.#run = run;
  }

  next(): number {
    const { trace } = this.#run.result;
    for (this.#index += 1; this.#index < trace.keptRows(); this.#index += 1) {
      const row = trace.row(this.#index);
      if (row.node < 0) continue;
      this.key = `${getRowKey(row, this.#run, false)} ${row.timeUs}`;
      return this.#index;
    }
    return -1;
  }
}

function diffSchedules(
  a: readonly Fault[],
  b: readonly Fault[],
): Pick<RunDiff, 'scheduleOnlyA' | 'scheduleOnlyB'> {
  const [left, right] = [a.map(describeFaultExactly), b.map(describeFaultExactly)];
  return {
    scheduleOnlyA: left.filter((line) => !right.includes(line)),
    scheduleOnlyB: right.filter((line) => !left.includes(line)),
  };
}

function diffVerdicts(a: RecordedRun, b: RecordedRun): VerdictDifference[] {
  const [left, right] = [a, b].map(
    ({ result }) => new Map(result.properties.map((one) => [one.name, getVerdictLabel(one)])),
  );
  const names = new Set([...left!.keys(), ...right!.keys()]);
  return [...names].flatMap((property) => {
    const pair = {
      a: left!.get(property) ?? 'absent',
      b: right!.get(property) ?? 'absent',
    } as const;
    return pair.a === pair.b ? [] : [{ property, ...pair }];
  });
}

function diffOperations(a: RecordedRun, b: RecordedRun): OperationDifference[] {
  const [left, right] = [formatOperations(a), formatOperations(b)];
  return left.slice(0, right.length).flatMap((text, operation) => {
    const other = right[operation]!;
    return text === other ? [] : [{ operation, a: text, b: other }];
  });
}

/** Formats each operation of the history as `c2 read x: ok -> 1`. */
function formatOperations({ result, names }: RecordedRun): string[] {
  return findOperationRows(result.trace).map(({ node, completeRow }, index) => {
    const operation = result.history.operation(index);
    const outcome = completeRow < 0 ? 'no response' : formatOutcome(operation);
    return `${names[node] ?? ''} ${formatRequest(operation)}: ${outcome}`;
  });
}

function alignRowsFrom(start: number, a: RecordedRun, b: RecordedRun): RowStretch[] {
  const [left, right] = [a, b].map((run) => {
    const { trace } = run.result;
    const keys: string[] = [];
    for (let index = start; index < trace.keptRows(); index += 1)
      keys.push(getRowKey(trace.row(index), run, false));
    return keys;
  });
  const stretches: RowStretch[] = [];
  let [endA, endB] = [0, 0];
  const add = (equal: boolean, toA: number, toB: number): void => {
    if (toA === endA && toB === endB) return;
    stretches.push({
      equal,
      a: [start + endA, start + toA],
      b: [start + endB, start + toB],
    });
    [endA, endB] = [toA, toB];
  };
  for (const { a: atA, b: atB, length } of align(left!, right!)) {
    add(false, atA, atB);
    add(true, atA + length, atB + length);
  }
  add(false, left!.length, right!.length);
  return stretches;
}
