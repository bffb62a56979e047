import type { RunModel } from './run-model.ts';

/** One line of a side-by-side comparison. A side is -1 if that run has no matching row. */
export interface Pairing {
  readonly left: number;
  readonly right: number;
  /** Whether both rows are equal except for their time. */
  readonly same: boolean;
}

/**
 * Aligns the rows of two runs around their divergence. Earlier rows are paired by index. Later rows
 * are paired by the longest common subsequence of node, kind and payload.
 */
export function alignRuns(
  left: RunModel,
  right: RunModel,
  first: readonly [number, number],
  before: number,
  after: number,
): Pairing[] {
  const shared = Math.min(
    first[0] < 0 ? left.count : first[0],
    first[1] < 0 ? right.count : first[1],
  );
  const pairs: Pairing[] = [];
  for (let row = Math.max(0, shared - before); row < shared; row += 1)
    pairs.push({ left: row, right: row, same: true });
  const a = listRows(left, shared, after);
  const b = listRows(right, shared, after);
  return [...pairs, ...alignByLcs(a, b, (i, j) => getRowKey(left, i) === getRowKey(right, j))];
}

function listRows(model: RunModel, first: number, maxRows: number): number[] {
  const length = Math.max(0, Math.min(maxRows, model.count - first));
  return Array.from({ length }, (_, offset) => first + offset);
}

function getRowKey(model: RunModel, row: number): string {
  const { kind, node, peer } = model.data.rows;
  return `${kind[row]!} ${node[row]!} ${peer[row]!} ${model.payloadText(row) ?? ''}`;
}

/**
 * Computes the longest common subsequence by dynamic programming. Quadratic time is fine for these
 * short lists.
 */
export function alignByLcs(
  a: readonly number[],
  b: readonly number[],
  equal: (i: number, j: number) => boolean,
): Pairing[] {
  const width = b.length + 1;
  const best = new Uint16Array((a.length + 1) * width);
  for (let i = a.length - 1; i >= 0; i -= 1)
    for (let j = b.length - 1; j >= 0; j -= 1)
      best[i * width + j] = equal(a[i]!, b[j]!)
        ? best[(i + 1) * width + j + 1]! + 1
        : Math.max(best[(i + 1) * width + j]!, best[i * width + j + 1]!);
  const pairs: Pairing[] = [];
  let i = 0;
  let j = 0;
  while (i < a.length || j < b.length) {
    if (i < a.length && j < b.length && equal(a[i]!, b[j]!))
      pairs.push({ left: a[i++]!, right: b[j++]!, same: true });
    else if (
      j >= b.length ||
      (i < a.length && best[(i + 1) * width + j]! >= best[i * width + j + 1]!)
    )
      pairs.push({ left: a[i++]!, right: -1, same: false });
    else pairs.push({ left: -1, right: b[j++]!, same: false });
  }
  return pairs;
}
