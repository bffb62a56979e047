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
