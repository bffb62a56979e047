import { findOverlappingProcesses, precedesInClient } from '../client-order.ts';
import { HistoryError } from '../history-error.ts';
import { INFO, NEVER, type EventTimes, type HistoryColumns } from '../history.ts';

/**
 * Recomputes the event positions from the timestamps.
 * @throws HistoryError if an event has no time, or an operation completes before it starts.
 */
export function orderByTimestamps(
  columns: HistoryColumns,
  rest: Float64Array | undefined,
): HistoryColumns {
  const times = { invoke: columns.invokeTimeUs, complete: columns.completeTimeUs, rest };
  const { invokeLine, completeLine, file, status } = columns;
  const fail = (line: number, problem: string, expected: string, fix: string): never => {
    throw new HistoryError({ file, line: line || undefined }, problem, expected, fix);
  };
  const missing = 'Give every event a time, or pass --order line.';
  const expected =
    'a "time" on every line: a number in one unit, or a date like 2024-05-01T12:00:00Z';
  for (let i = 0; i < columns.invoke.length; i++) {
    if (Number.isNaN(times.invoke[i]))
      fail(invokeLine[i]!, 'an invocation has no time', expected, missing);
    if (status[i] === INFO) continue;
    if (Number.isNaN(times.complete[i]))
      fail(completeLine[i]!, 'a completion has no time', expected, missing);
    if (compareTimes(times, 2 * i, 2 * i + 1) > 0)
      fail(
        completeLine[i]!,
        'an operation completes before its invocation',
        'completion time >= invocation time',
        'Order by line instead, or correct the clock that wrote this history.',
      );
  }
  return reorderColumns(columns, times);
}

/**
 * Sorts the operations and recomputes their positions by `times`. At equal times, invocations come
 * before completions, so operations that touch are concurrent (closed intervals). Program order is
 * still preserved for one process per instant, which is the most that a total order can express.
 * A process whose operations overlap has its order in `precedesFrom` only.
 */
export function reorderColumns(columns: HistoryColumns, times: EventTimes): HistoryColumns {
  const n = columns.invoke.length;
  const events: number[] = [];
  for (let i = 0; i < n; i++) {
    events.push(2 * i);
    if (columns.status[i] !== INFO) events.push(2 * i + 1);
  }
  events.sort((a, b) => compareTimes(times, a, b) || (a & 1) - (b & 1) || a - b);
  const listInvoked = (): number[] =>
    events.filter((event) => (event & 1) === 0).map((event) => event >> 1);
  // At equal times, the order of recording decides.
  const hasEnded = (a: number, b: number): boolean => {
    const sign = compareTimes(times, 2 * a + 1, 2 * b);
    return sign < 0 || (sign === 0 && precedesInClient(columns, a, b));
  };
  let order = listInvoked();
  const overlapping = findOverlappingProcesses(columns, hasEnded, order);
  if (preserveProgramOrder(events, columns, times, overlapping)) order = listInvoked();
  const invoke = new Int32Array(n);
  const complete = new Int32Array(n).fill(NEVER);
  events.forEach((event, position) => {
    if (event & 1) complete[event >> 1] = position;
    else invoke[event >> 1] = position;
  });
  const take = <A extends Int32Array | Uint16Array | Uint8Array | Float64Array>(array: A): A => {
    const moved = array.map(() => 0) as A;
    order.forEach((from, to) => (moved[to] = array[from]!));
    return moved;
  };
  const takeEvents = (cells: Float64Array): Float64Array =>
    new Float64Array(2 * n).map((_, event) => cells[2 * order[event >> 1]! + (event & 1)] ?? 0);
  const written =
    times.written && order.flatMap((from) => times.written!.slice(2 * from, 2 * from + 2));
  return {
    ...columns,
    recordedTimes: columns.recordedTimes && {
      invoke: take(times.invoke),
      complete: take(times.complete),
      rest: times.rest && takeEvents(times.rest),
      written,
    },
    process: take(columns.process),
    f: take(columns.f),
    key: take(columns.key),
    input: take(columns.input),
    output: take(columns.output),
    status: take(columns.status),
    error: take(columns.error),
    invoke: take(invoke),
    complete: take(complete),
    precedesFrom:
      overlapping.size === 0
        ? undefined
        : take(computePrecedesFrom({ ...columns, invoke, complete }, order, hasEnded)),
    invokeTimeUs: take(columns.invokeTimeUs),
    completeTimeUs: take(columns.completeTimeUs),
    timeRestUs: columns.timeRestUs && takeEvents(columns.timeRestUs),
    final: columns.final === undefined ? undefined : take(columns.final),
    place: columns.place === undefined ? undefined : take(columns.place),
    undivided: columns.undivided && order.map((from) => columns.undivided![from]),
    unusedFields: columns.unusedFields?.map((field) => ({
      ...field,
      cells: takeEvents(field.cells),
    })),
    writtenTimes: written,
    invokeLine: take(columns.invokeLine),
    completeLine: take(columns.completeLine),
  };
}

/** An operation precedes from its completion, or from an earlier invocation at the same time. */
function computePrecedesFrom(
  { process, processes, invoke, complete }: HistoryColumns,
  order: readonly number[],
  hasEnded: (earlier: number, later: number) => boolean,
): Int32Array {
  const precedesFrom = Int32Array.from(complete);
  const byProcess = processes.map((): number[] => []);
  for (const index of order) byProcess[process[index]!]!.push(index);
  for (const own of byProcess)
    own.forEach((index, rank) => {
      if (complete[index] === NEVER) return;
      let [low, high] = [rank + 1, own.length];
      while (low < high) {
        const middle = (low + high) >>> 1;
        if (hasEnded(index, own[middle]!)) high = middle;
        else low = middle + 1;
      }
      if (low < own.length) precedesFrom[index] = Math.min(complete[index]!, invoke[own[low]!]!);
    });
  return precedesFrom;
}

function compareTimes({ invoke, complete, rest }: EventTimes, a: number, b: number): number {
  const x = (a & 1 ? complete : invoke)[a >> 1]!;
  const y = (b & 1 ? complete : invoke)[b >> 1]!;
  if (x !== y) return x < y ? -1 : 1;
  return rest === undefined ? 0 : rest[a]! - rest[b]!;
}

/** Returns whether it moved any event. */
function preserveProgramOrder(
  events: number[],
  { process }: HistoryColumns,
  times: EventTimes,
  overlapping: ReadonlySet<number>,
): boolean {
  let hasMoved = false;
  for (let from = 0, to = 1; from < events.length; from = to, to++) {
    while (to < events.length && compareTimes(times, events[from]!, events[to]!) === 0) to++;
    if (to - from < 2) continue;
    const instant = events.slice(from, to);
    const touchingProcess = findTouchingProcess(
      instant.filter((event) => !overlapping.has(process[event >> 1]!)),
      process,
    );
    if (touchingProcess === undefined) continue;
    const isTouching = (event: number): boolean => process[event >> 1] === touchingProcess;
    const others = instant.filter((event) => !isTouching(event));
    const inOrder = [
      ...others.filter((event) => (event & 1) === 0),
      ...instant.filter(isTouching).sort((a, b) => a - b),
      ...others.filter((event) => (event & 1) === 1),
    ];
    inOrder.forEach((event, index) => (events[from + index] = event));
    hasMoved = true;
  }
  return hasMoved;
}

/**
 * Finds the first process that completes one operation and invokes another among these simultaneous
 * events.
 */
function findTouchingProcess(instant: readonly number[], process: Int32Array): number | undefined {
  const began = new Map<number, number>();
  for (const event of instant)
    if ((event & 1) === 0) began.set(process[event >> 1]!, event);
    else if ((began.get(process[event >> 1]!) ?? -1) > event) return process[event >> 1];
  return undefined;
}
