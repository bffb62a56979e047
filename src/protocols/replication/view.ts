import {
  COMMIT_FIELD,
  LOG_FIELD,
  LOG_FIRST_FIELD,
  type LaneList,
  type LaneTone,
  type LaneValue,
} from '../kit/lane.ts';
import { combineViews, defineView } from '../kit/program-view.ts';
import { ChainNode } from './chain/chain-node.ts';
import { Master } from './chain/master.ts';
import { describeEntry } from './primary/entry.ts';
import type { Role } from './primary/failover.ts';
import { Replica } from './primary/replica.ts';
import type { WriteLog } from './primary/write-log.ts';
import { QuorumNode } from './quorum/quorum-node.ts';
import type { Stored } from './quorum/stored.ts';
import { RegionNode } from './regions/region-node.ts';

const TONES: Readonly<Record<Role, LaneTone>> = {
  primary: 'lead',
  claimant: 'bid',
  replica: 'rest',
};

function toLogList(writes: WriteLog): LaneList {
  return {
    length: writes.length,
    lineage: writes.lineage,
    at: (index) => `${writes.at(index).epoch} ${describeEntry(writes.at(index))}`,
  };
}

function toValueFields(records: ReadonlyMap<string, Stored>): Record<string, LaneValue> {
  return Object.fromEntries(
    [...records].map(([key, { value }]) => [key, (value ?? null) as LaneValue]),
  );
}

const formatValues = (records: ReadonlyMap<string, Stored>): string =>
  [...records].map(([key, { value }]) => `${key} ${JSON.stringify(value ?? null)}`).join(', ');

/**
 * Displays each kind of server in timelines and reports: its log, or the newest value of each key.
 */
export const { view, lane } = combineViews([
  defineView(Replica, {
    // Faults that target `leader` must hit the server that accepts writes.
    role: ({ role }) => (role === 'primary' ? 'leader' : role),
    rank: ({ epoch }) => epoch,
    line: ({ role, epoch, writes, acknowledged }) =>
      `${role} e${epoch} writes ${writes.length} acknowledged ${acknowledged.length}`,
    lane: (replica, nameOf) => {
      const { role, epoch, primary, writes, applied, acknowledged } = replica;
      return {
        tone: TONES[role],
        role,
        label: `e${epoch}`,
        fields: {
          role,
          values: replica.visibleState().toObject() as LaneValue,
          epoch,
          primary: primary === null ? null : nameOf(primary),
          writes: writes.length,
          applied: applied.length,
          hiddenWrites:
            replica.visibleState() === acknowledged ? writes.length - acknowledged.length : 0,
          [COMMIT_FIELD]: acknowledged.length,
          [LOG_FIRST_FIELD]: 1,
        },
        lists: { [LOG_FIELD]: toLogList(writes) },
      };
    },
  }),
  defineView(ChainNode, {
    role: ({ role }) => (role === 'head' ? 'leader' : role),
    rank: ({ number }) => number,
    line: ({ role, number, writes, done }) =>
      `${role} c${number} writes ${writes.length} done ${done.length}`,
    lane: ({ role, number, chain, writes, done }, nameOf) => ({
      tone: role === 'head' ? 'lead' : role === 'outside' ? 'off' : 'rest',
      role,
      label: `c${number}`,
      fields: {
        role,
        values: done.toObject() as LaneValue,
        chain: chain.map(nameOf),
        writes: writes.length,
        [COMMIT_FIELD]: done.length,
        [LOG_FIRST_FIELD]: 1,
      },
      lists: { [LOG_FIELD]: toLogList(writes) },
    }),
  }),
  defineView(Master, {
    lane: ({ chain: { number, members } }, nameOf) => ({
      tone: 'rest',
      role: 'master',
      label: `c${number}`,
      fields: { chain: members.map(({ id }) => nameOf(id)) },
    }),
  }),
  defineView(QuorumNode, {
    line: ({ records }) => `server with ${formatValues(records) || 'nothing'}`,
    lane: ({ records }) => ({
      tone: 'rest',
      role: 'server',
      label: '',
      fields: toValueFields(records),
    }),
  }),
  defineView(RegionNode, {
    line: ({ records }) => `region with ${formatValues(records) || 'nothing'}`,
    lane: ({ records, counters, applied }) => ({
      tone: 'rest',
      role: 'region',
      label: '',
      fields: { ...toValueFields(records), ...Object.fromEntries(counters), seen: applied },
    }),
  }),
]);
