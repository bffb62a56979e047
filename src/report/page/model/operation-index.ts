import { firstAtLeast } from '../../../util/lists.ts';
import type { OperationData } from '../../html/report-data.ts';
import { outcomeText, requestText } from '../../../history/formats/operation-text.ts';

/** Finds the operations that were under way in a stretch of rows without looking at all of them. */
export class OperationIndex {
  /** By the row of their request. */
  readonly #sorted: readonly OperationData[];
  /** The last row at which one of the first operations was still under way. */
  readonly #ends: Int32Array;
  /** Those of a history without a run have no rows. */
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

  /** Requested before `endRow` and, as far as anybody saw, not over before `firstRow`. */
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

/** `#3 c2: read x ok -> 1`. */
export function operationText(operation: OperationData, names: readonly string[]): string {
  const who = names[operation.node] ?? String(operation.process);
  return `#${operation.index} ${who}: ${requestText(operation)} ${outcomeText(operation)}`;
}
