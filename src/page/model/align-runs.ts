import { diffArrays } from 'diff';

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
  const next = { left: shared, right: shared };
  const changes = diffArrays(listRowKeys(left, shared, after), listRowKeys(right, shared, after));
  for (const { added, removed, count } of changes)
    for (let index = 0; index < count; index += 1)
      pairs.push({
        left: added ? -1 : next.left++,
        right: removed ? -1 : next.right++,
        same: !added && !removed,
      });
  return pairs;
}

function listRowKeys(model: RunModel, first: number, maxRows: number): string[] {
  const length = Math.max(0, Math.min(maxRows, model.count - first));
  return Array.from({ length }, (_, offset) => getRowKey(model, first + offset));
}

function getRowKey(model: RunModel, row: number): string {
  const { kind, node, peer } = model.data.rows;
  return `${kind[row]!} ${node[row]!} ${peer[row]!} ${model.payloadText(row) ?? ''}`;
}
