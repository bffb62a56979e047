import { NEVER, type HistoryColumns } from './history.ts';

/** Returns the event position from which an operation precedes whatever its client invokes. */
export function getPrecedesFrom(
  { precedesFrom, invoke, complete }: HistoryColumns,
  index: number,
): number {
  if (precedesFrom !== undefined) return precedesFrom[index]!;
  return complete[index] === NEVER ? NEVER : invoke[index]! + 1;
}

/** Whether one client made both operations, and `a` had ended when `b` began. */
export function precedesInClient(columns: HistoryColumns, a: number, b: number): boolean {
  return (
    columns.process[a] === columns.process[b] && getPrecedesFrom(columns, a) <= columns.invoke[b]!
  );
}

/** Finds the processes that invoke an operation before an earlier one of known outcome has ended. */
export function findOverlappingProcesses(
  { process, complete, processes }: HistoryColumns,
  hasEnded: (earlier: number, later: number) => boolean,
  order: Iterable<number> = process.keys(),
): Set<number> {
  const overlapping = new Set<number>();
  const last = new Int32Array(processes.length).fill(-1);
  for (const index of order) {
    const p = process[index]!;
    if (last[p]! >= 0 && !hasEnded(last[p]!, index)) overlapping.add(p);
    if (complete[index] !== NEVER) last[p] = index;
  }
  return overlapping;
}

/**
 * Whether real-time order includes every client's order, so that a linearization respects it. Equal
 * timestamps can order two operations of a client that are concurrent in real time.
 */
export function isClientOrderInRealTime(columns: HistoryColumns): boolean {
  const { precedesFrom, invoke, complete } = columns;
  if (precedesFrom !== undefined) return precedesFrom.every((from, i) => from >= complete[i]!);
  return findOverlappingProcesses(columns, (a, b) => complete[a]! < invoke[b]!).size === 0;
}
