import type { NodeProgram } from '../../../sim/index.ts';
import { getOrCreate, factText } from '../../../util/index.ts';
import { addValueFields, type StateMachine } from '../key-value/index.ts';
import {
  COMMIT_FIELD,
  LOG_FIELD,
  LOG_FIRST_FIELD,
  type LaneState,
  type LaneTone,
  type LaneValue,
} from '../../kit/lane.ts';
import { combineViews, defineView } from '../../kit/program-view.ts';
import { describeEntry, type Entry } from './entry.ts';
import { formatRole } from './role-name.ts';
import { RaftNode } from './node.ts';
import type { Raft } from './raft.ts';

const TONES: Readonly<Record<string, LaneTone>> = {
  leader: 'lead',
  candidate: 'bid',
  preCandidate: 'bid',
  follower: 'rest',
  learner: 'rest',
  'non-member': 'off',
  inert: 'off',
};

export function asRaft(program: NodeProgram): RaftNode['raft'] {
  if (program instanceof RaftNode) return program.raft;
  throw new TypeError('the program is not a Raft server');
}

/** Displays a server's role, term and log in timelines and reports. */
export const { view, lane } = combineViews([
  defineView(RaftNode, {
    role: ({ raft }) => formatRole(raft),
    rank: ({ raft }) => raft.currentTerm,
    line: ({ raft }) => {
      const { log, currentTerm, commitIndex } = raft;
      const entries =
        log.size === 0
          ? `log ends at ${log.lastIndex}`
          : `log ${log.compactedIndex + 1}..${log.lastIndex}`;
      return `${formatRole(raft)} t${currentTerm} ${entries} commit ${commitIndex}`;
    },
    lane: ({ raft }, nameOf) => {
      // `removed` would mislead for a server that has yet to join. Only the report renames it,
      // because scenario files match that role.
      const role = formatRole(raft);
      const state = replicaLane(raft, role === 'removed' ? 'non-member' : role, nameOf);
      const fields = { ...state.fields };
      if (role === 'leader') fields['nextIndex'] = listProgress(raft, 'nextIndex', nameOf);
      if (role === 'leader' || role === 'candidate')
        fields['votes'] = raft.votes.map(nameOf).join(', ');
      if (role === 'candidate') fields['voteCount'] = raft.votes.length;
      if (role === 'candidate' && raft.membership.outgoing === null)
        fields['quorum'] = (raft.membership.voters.length >> 1) + 1;
      return { ...state, fields: addValueFields(fields, raft.machine) };
    },
  }),
]);

/** Entries are shared between all logs of a run, so each is formatted only once. */
// eslint-disable-next-line determinism/no-module-state
const entryTexts = new WeakMap<Entry, string>();

/** Formats an entry as its term and content. */
function formatEntry(entry: Entry, machine: StateMachine): string {
  return getOrCreate(
    entryTexts,
    entry,
    () => `${entry.term} ${factText(describeEntry(entry, (command) => machine.describe(command)))}`,
  );
}

/** Builds the report lane of a Raft server. Services that are built on Raft also use it. */
export function replicaLane(raft: Raft, role: string, nameOf: (node: number) => string): LaneState {
  const { log, currentTerm, votedFor, leaderId, commitIndex, lastApplied, durability } = raft;
  const first = log.compactedIndex + 1;
  return {
    tone: TONES[role] ?? 'rest',
    role,
    label: `t${currentTerm}`,
    fields: {
      role,
      term: currentTerm,
      votedFor: votedFor === null ? null : nameOf(votedFor),
      leader: leaderId === null ? null : nameOf(leaderId),
      [COMMIT_FIELD]: commitIndex,
      lastApplied,
      durableIndex: durability.logIndex,
      lastIndex: log.lastIndex,
      [LOG_FIRST_FIELD]: first,
      ...(role === 'leader' ? { matchIndex: listProgress(raft, 'matchIndex', nameOf) } : {}),
    },
    lists: {
      [LOG_FIELD]: {
        length: log.size,
        lineage: log.lineage,
        at: (index) => formatEntry(log.at(first + index)!, raft.machine),
        sourceAt: (index) => log.at(first + index)!,
      },
    },
  };
}

/** This runs after every event on a leader, so it must be cheap. */
function listProgress(
  raft: Raft,
  index: 'matchIndex' | 'nextIndex',
  nameOf: (node: number) => string,
): LaneValue {
  const indexes: Record<string, number> = {};
  raft.progress.forEach((progress, node) => {
    if (progress !== undefined) indexes[nameOf(node)] = progress[index];
  });
  return indexes;
}
