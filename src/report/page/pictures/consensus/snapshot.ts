import type { Outage } from '../../model/outages.ts';
import type { RunModel } from '../../model/run-model.ts';
import type { LogHistory } from './log-history.ts';
import type { Moment } from './moment.ts';
import {
  findEntry,
  findLeader,
  getApplied,
  getEntryTerm,
  getLastIndex,
  ReplicaReplay,
  type Replica,
} from './replicas.ts';

/** The state of all servers after a moment. */
export interface Snapshot {
  readonly moment: Moment;
  readonly replicas: readonly Replica[];
  /** The running leader with the highest term. */
  readonly leader: Replica | undefined;
}

export interface Cell {
  /** Undefined if the server has no entry at the index. */
  readonly entry: string | undefined;
  readonly isCompacted: boolean;
  /** Whether this server knows that the entry is committed. */
  readonly isCommitted: boolean;
  readonly isApplied: boolean;
  /** `lost` follows the lost entry through all snapshots, and `missing` is its empty place. */
  readonly mark: 'lost' | 'missing' | 'conflict' | null;
}

/** `moments` must be in time order. */
export function takeSnapshots(model: RunModel, moments: readonly Moment[]): Snapshot[] {
  const replay = new ReplicaReplay(model);
  return moments.map((moment) => {
    replay.advanceTo(moment.row);
    const replicas = replay.replicas.map((replica) => ({
      ...replica,
      entries: [...replica.entries],
      fields: { ...replica.fields },
    }));
    return { moment, replicas, leader: findLeader(replicas) };
  });
}

export function getCell(
  { loss }: LogHistory,
  { moment, leader }: Snapshot,
  replica: Replica,
  index: number,
): Cell {
  const entry = findEntry(replica, index);
  const cell = {
    entry,
    isCompacted: index < replica.first,
    isCommitted: index <= replica.commit,
    isApplied: !replica.isDown && index <= getApplied(replica),
  };
  if (index === loss?.commit.index) {
    if (entry === loss.commit.entry) return { ...cell, mark: 'lost' };
    if (replica.node === loss.node && moment.row === loss.row)
      return { ...cell, mark: entry === undefined ? 'missing' : 'conflict' };
  }
  return { ...cell, mark: conflictsWith(leader, replica, index) ? 'conflict' : null };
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
 * surround the entries that matter and the ends of the logs.
 */
export function chooseColumns(
  { loss }: Pick<LogHistory, 'loss'>,
  { moment, replicas, leader }: Snapshot,
  count: number,
): (number | null)[] {
  const ends = replicas.map(getLastIndex).sort((a, b) => b - a);
  const lastIndex = Math.max(1, ends[0] ?? 0);
  const conflicts = replicas.flatMap((replica) => {
    let index = getLastIndex(replica);
    while (conflictsWith(leader, replica, index - 1)) index -= 1;
    return conflictsWith(leader, replica, index) ? [index] : [];
  });
  const anchors = [loss?.commit.index, moment.index, lastIndex, ...conflicts, ...ends];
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

const ELECTION_KINDS: readonly Moment['kind'][] = [
  'campaign',
  'elected',
  'not-elected',
  'split-vote',
  'loss',
];

/** Returns the note beside a log: a pause, the minority side of a partition, or a vote. */
export function describeSituation(
  model: RunModel,
  outages: readonly Outage[],
  { moment, replicas }: Snapshot,
  { node, votedFor, term, isDown }: Replica,
): string {
  const { row } = moment;
  if (isDown) return '';
  if (ELECTION_KINDS.includes(moment.kind) && votedFor !== null && term === moment.term)
    return `voted ${votedFor}`;
  if (outages.some((one) => one.node === node && one.fromRow <= row && row < one.toRow))
    return 'paused';
  const reachable = model.data.head.faults
    .filter(
      ({ startRow, endRow }) => startRow >= 0 && startRow <= row && (endRow < 0 || row < endRow),
    )
    .flatMap(({ kind, sides }) =>
      kind === 'flapping' ? [] : sides.filter((side) => side.includes(node)),
    )
    .map((side) => replicas.filter((other) => side.includes(other.node)).length);
  const fewest = Math.min(replicas.length, ...reachable);
  if (2 * fewest > replicas.length) return '';
  return fewest === 1 ? 'isolated' : 'no quorum';
}
