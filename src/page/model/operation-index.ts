import { firstAtLeast } from '../../util/index.ts';
import type { OperationData } from '../../report/html/report-data.ts';
import { formatOutcome, formatRequest } from '../../history/index.ts';

/** An interval index that finds the operations in flight in a range of rows without a full scan. */
export class OperationIndex {
  /** The operations, sorted by invocation row. */
  readonly #sorted: readonly OperationData[];
  /** `#ends[i]` is the last row at which any of the operations `#sorted[0..i]` was in flight. */
  readonly #ends: Int32Array;
  /** The operations of a standalone history, which have no rows. */
  readonly #rowless: readonly OperationData[];

  constructor(operations: readonly OperationData[]) {
    this.#rowless = operations.filter(({ invokeRow }) => invokeRow < 0);
    this.#sorted = operations
      .filter(({ invokeRow }) => invokeRow >= 0)
      .sort((a, b) => a.invokeRow - b.invokeRow || a.index - b.index);
    let end = -1;
    this.#ends = Int32Array.from(
      this.#sorted,
      ({ invokeRow, completeRow }) => (end = Math.max(end, invokeRow, completeRow)),
    );
  }

  /**
   * Returns the operations that were invoked before `endRow` and whose last row is at least
   * `firstRow`.
   */
  between(firstRow: number, endRow: number): readonly OperationData[] {
    if (this.#rowless.length > 0) return this.#rowless;
    const sorted = this.#sorted;
    const start = firstAtLeast(this.#ends, firstRow);
    const found: OperationData[] = [];
    for (let at = start; at < sorted.length && sorted[at]!.invokeRow < endRow; at += 1)
      if (Math.max(sorted[at]!.invokeRow, sorted[at]!.completeRow) >= firstRow)
        found.push(sorted[at]!);
    return found;
  }
}

/** Formats an operation, for example `#3 c2: read x ok -> 1`. */
export function formatOperation(operation: OperationData, names: readonly string[]): string {
  const client = names[operation.node] ?? String(operation.process);
  return `#${operation.index} ${client}: ${formatRequest(operation)} ${formatOutcome(operation)}`;
}
