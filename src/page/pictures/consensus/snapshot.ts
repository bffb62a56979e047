import { findEntry, getEntryTerm, getLastIndex, type Replica } from './replicas.ts';

/** The state of all servers after a trace row. */
export interface Snapshot {
  readonly row: number;
  readonly replicas: readonly Replica[];
  /** The running leader with the highest term. */
  readonly leader: Replica | undefined;
}

/** An entry conflicts if the leader has another one in its place, or is about to append one. */
export function conflictsWith(
  leader: Replica | undefined,
  replica: Replica,
  index: number,
): boolean {
  const entry = findEntry(replica, index);
  if (leader === undefined || entry === undefined || index < leader.first) return false;
  // A leader that has been replaced overwrites nothing.
  if (leader.term < replica.term) return false;
  const expected = findEntry(leader, index);
  if (expected !== undefined) return expected !== entry;
  // Only a Raft leader has a vote. A Paxos leader may still adopt the entry.
  return leader.votedFor !== null && getEntryTerm(entry) < leader.term;
}

/**
 * Returns at most `count` columns for a snapshot. Null stands for omitted indexes. The columns
 * surround the featured indexes, the conflicts and the ends of the logs.
 */
export function chooseColumns(
  featured: readonly (number | undefined)[],
  { replicas, leader }: Snapshot,
  count: number,
): (number | null)[] {
  const ends = replicas.map(getLastIndex).sort((a, b) => b - a);
  const lastIndex = Math.max(1, ends[0] ?? 0);
  const conflicts = replicas.flatMap((replica) => {
    let index = getLastIndex(replica);
    while (conflictsWith(leader, replica, index - 1)) index -= 1;
    return conflictsWith(leader, replica, index) ? [index] : [];
  });
  const anchors = [...featured, lastIndex, ...conflicts, ...ends];
  const indexes = new Set<number>();
  for (let distance = 0; distance < count; distance += 1)
    for (const anchor of anchors)
      for (const index of anchor === undefined ? [] : [anchor - distance, anchor + distance]) {
        if (index < 1 || index > lastIndex || indexes.has(index)) continue;
        indexes.add(index);
        if (indexes.size > 1 && toColumns(indexes, lastIndex).length > count) indexes.delete(index);
      }
  return toColumns(indexes, lastIndex);
}

function toColumns(indexes: ReadonlySet<number>, lastIndex: number): (number | null)[] {
  const sorted = [...indexes].sort((a, b) => a - b);
  const columns = sorted.flatMap((index, position) => {
    const omitted = index - (sorted[position - 1] ?? 0) - 1;
    return omitted === 0 ? [index] : [omitted === 1 ? index - 1 : null, index];
  });
  return sorted.at(-1) === lastIndex ? columns : [...columns, null];
}
