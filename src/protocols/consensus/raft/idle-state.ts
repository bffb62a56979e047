import type { IdleState, TableSize } from '../../kit/definition/liveness.ts';
import type { RaftConfig } from './config.ts';
import { countAppliedEntries, getMaxAppliedEntries } from './ghost/feature-exercise.ts';
import type { RaftMonitor } from './ghost/monitor.ts';
import type { KeyValueReplica } from './key-value-replica.ts';
import type { SegmentRecord } from './log-replay.ts';
import { RaftNode } from './node.ts';
import type { Raft } from './raft.ts';

export const idleState: IdleState<RaftConfig> = {
  retentionUs: ({ attemptTimeoutUs }) => 2 * attemptTimeoutUs,
  listTables(program, _config, { clients }) {
    if (!(program instanceof RaftNode)) return [];
    const { raft } = program;
    return [
      measureLog(raft),
      measureSegments(raft),
      ...measureSessions(raft, clients.length),
      { name: 'pending requests', size: raft.countPendingRequests(), maxSize: 0 },
    ];
  },
};

function measureLog(raft: Raft): TableSize {
  const table = {
    name: 'applied log entries',
    size: countAppliedEntries(raft),
    maxSize: getMaxAppliedEntries(raft.config),
  };
  if (raft.config.snapshotEvery === 0)
    return {
      ...table,
      keptBecause: 'without snapshots (snapshotEvery: 0), the log is the only durable state',
    };
  return (raft.observer as RaftMonitor).hasChangedRules
    ? { ...table, keptBecause: 'a changed rule may compact later, which logs-are-compacted checks' }
    : table;
}

/** Counts the segment files before the first that this process wrote and still needs. */
function measureSegments({ port, store, log }: Raft): TableSize {
  const isLive = (record: SegmentRecord): boolean =>
    typeof record === 'object' &&
    ('baseIndex' in record ? record.baseIndex : 'index' in record ? record.index : 0) >
      log.compactedIndex;
  let size = 0;
  for (let segment = 0; segment < store.currentSegment; segment += 1) {
    const records = port.disk.read(`log-${segment}`) as readonly SegmentRecord[];
    const isOwn = (records[0] as { boot?: number } | undefined)?.boot === port.incarnation;
    if (isOwn && records.some(isLive)) break;
    if (records.length > 0) size += 1;
  }
  return { name: 'obsolete log segments', size, maxSize: 0 };
}

function measureSessions({ machine, config }: KeyValueReplica, clients: number): TableSize[] {
  const { sessionExpiryUs } = config;
  const all = { name: 'sessions', size: machine.sessionCount, maxSize: clients };
  if (sessionExpiryUs === 0)
    return [
      { ...all, keptBecause: 'without sessionExpiry, a server cannot tell that a client has gone' },
    ];
  return [
    { ...all, keptBecause: 'they expire by the time in the log, which only a new entry advances' },
    {
      name: 'expired sessions',
      size: machine.listIdleTimesUs().filter((us) => us > sessionExpiryUs).length,
      maxSize: 0,
    },
  ];
}
