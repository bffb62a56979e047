import { isQuery, isSameJson } from '../../../history/index.ts';
import type { OperationData } from '../../../report/html/report-data.ts';

/** Whether the new value is computed from the old one, so that no single operation wrote it. */
export function isIncrement({ f }: OperationData): boolean {
  return f === 'append' || f === 'add';
}

/** Returns the value that an operation may have written, or undefined. */
export function getWritten(operation: OperationData): unknown {
  const { f, input, output, status } = operation;
  if (status === 'fail' || isQuery(operation) || isIncrement(operation)) return undefined;
  if (f === 'cas') return output === false ? undefined : (input as unknown[])[1];
  return f === 'delete' ? null : (input ?? null);
}

/** Returns the value that an operation observed, or undefined. */
export function getObserved(operation: OperationData): unknown {
  const { f, input, output, status } = operation;
  if (f === 'cas' && getWritten(operation) !== undefined) return (input as unknown[])[0];
  return isQuery(operation) && status === 'ok' ? output : undefined;
}

export function listWrites(key: unknown, operations: readonly OperationData[]): OperationData[] {
  return operations.filter(
    (other) => getWritten(other) !== undefined && isSameJson(other.key ?? null, key ?? null),
  );
}

/** Lists the operations that wrote the value that `read` observed. */
export function listWriters(
  read: OperationData,
  operations: readonly OperationData[],
): OperationData[] {
  const value = getObserved(read);
  if (value === undefined) return [];
  return listWrites(read.key, operations).filter(
    (write) => write !== read && isSameJson(getWritten(write), value),
  );
}

/** Lists the increments that a read may have observed, after the write that they built on. */
function listIncrements(
  read: OperationData,
  operations: readonly OperationData[],
): OperationData[] {
  const earlier = operations.filter(
    ({ key, status, invoke }) =>
      key === read.key && status !== 'fail' && invoke < (read.complete ?? Infinity),
  );
  const base = listWrites(read.key, earlier).findLast(
    ({ complete }) => (complete ?? Infinity) < read.invoke,
  );
  const increments = earlier.filter(
    (other) => isIncrement(other) && (other.complete ?? Infinity) > (base?.invoke ?? -1),
  );
  return base === undefined || increments.length === 0 ? increments : [base, ...increments];
}

/** Returns the operations with these indexes, and the latest writer of each value that they read. */
export function addWriters(
  indexes: readonly number[],
  operations: readonly OperationData[],
): OperationData[] {
  const found = new Set(operations.filter(({ index }) => indexes.includes(index)));
  for (const read of found) {
    const writer = listWriters(read, operations).findLast(
      ({ invoke }) => invoke < (read.complete ?? Infinity),
    );
    if (writer !== undefined) found.add(writer);
    else if (getObserved(read) !== undefined)
      for (const part of listIncrements(read, operations)) found.add(part);
  }
  return [...found].sort((a, b) => a.index - b.index);
}
