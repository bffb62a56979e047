import { choice, count, duration, flag, row, workedOut } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { electionTimeout, type ElectionTimeouts } from '../../kit/election-timeout.ts';
import { clientRows } from '../key-value/index.ts';
import { parseMembershipSteps } from './membership-steps.ts';
import { parseLogs } from './planted-logs.ts';

export const configTable = {
  electionTimeout: electionTimeout(
    ['150ms', '300ms'],
    'Silence of the leader after which a server stands for election, drawn from [min, max).',
  ),
  heartbeat: duration('50ms', 'Time between two heartbeats of the leader.'),
  reads: choice(
    ['readIndex', 'lease', 'log', 'leaderLocal', 'anyLocal'],
    'How reads are answered: after a round of heartbeats, within the lease of the leader, through the log, or from the state of the leader or of any server at once; the last two may be stale.',
  ),
  followerReads: flag(
    false,
    'Whether followers serve reads after asking the leader for its read index; only with reads: readIndex.',
  ),
  preVote: flag(false, 'Whether a candidate asks for pre-votes before it raises the term.'),
  checkQuorum: flag(false, 'Whether a leader steps down when no quorum answers it.'),
  stickyLeader: flag(false, 'Whether servers that hear a leader ignore requests for votes.'),
  clockDriftPpm: count(
    1_000,
    'With reads: lease, the assumed bound of clock drift, in parts per million.',
    [0, 999_999],
  ),
  learners: count(0, 'How many servers, after the voters, start as learners.'),
  voters: count(
    workedOut('all that are not learners', ({ config, servers }) =>
      Math.max(1, servers - Number(config['learners'])),
    ),
    'How many servers, the first of the topology, start as voters.',
    [1],
  ),
  // Any number is read: what is wrong with one is said with the number of voters.
  quorum: row(
    {
      type: 'majority, or its number',
      unit: '',
      schema: { anyOf: [{ const: 'majority' }, { type: 'integer', minimum: 1 }] },
      parse: (_key, value) => value,
    },
    'majority',
    'How many voters decide; other numbers than the majority are refused with the reason.',
  ),
  membershipChange: choice(
    ['single', 'joint'],
    'How voters are changed: one server at a time, or several by joint consensus.',
  ),
  autoLeave: flag(true, 'Whether the leader ends a joint phase by itself.'),
  backtracking: choice(
    ['fast', 'slow'],
    'What a leader skips when a follower rejects its entries: a whole conflicting term, or one entry.',
  ),
  pipeline: flag(
    true,
    'Whether the next AppendEntries is sent before the one before it is answered.',
  ),
  inflightEntries: count(256, 'Entries sent to a follower and not acknowledged, at most.', [1]),
  entriesPerAppend: count(64, 'Entries in one AppendEntries, at most.', [1]),
  uncommittedEntries: count(
    1_024,
    'Uncommitted entries above which a leader refuses proposals.',
    [1],
  ),
  batch: duration(
    '0ms',
    'How long proposals are collected before they are replicated; 0ms sends each at once.',
  ),
  syncsInFlight: count(
    1,
    'Disk syncs under way at once; with 1, what is written meanwhile goes into the next one.',
    [1],
  ),
  snapshotEvery: count(0, 'Applied entries between two snapshots of a server; 0 takes none.'),
  snapshotChunk: count(64, 'Records in one InstallSnapshot message.', [1]),
  ...clientRows,
  logs: row(
    {
      type: 'a list of terms for each server',
      unit: '',
      schema: {
        type: 'array',
        items: { type: 'array', items: { type: 'integer', minimum: 1 } },
      },
      parse: (_key, value, _model, { servers }) => parseLogs(value, servers),
    },
    [],
    'The logs that the servers start with, in topology order, each entry by its term: for scripts that begin in the middle.',
    { example: '[[1, 1, 2], [1, 1], []]' },
  ),
  transferEvery: duration(
    '0s',
    'How often, about, a built-in operator hands leadership over; 0s never.',
  ),
  reconfigureEvery: duration(
    '0s',
    'How often, about, a built-in operator changes the membership; 0s never.',
  ),
  reconfigure: row(
    {
      type: 'list of steps',
      unit: '',
      schema: { type: 'array', items: { type: 'object' } },
      parse: (_key, value) => parseMembershipSteps(value),
    },
    [],
    'Which servers a built-in operator removes or adds, and when.',
    { example: '[{ at: 2s, remove: n1 }, { at: 5s, add: [n1, n4] }]' },
  ),
};

/** Durations in µs. */
export interface RaftConfig
  extends Omit<ConfigOf<typeof configTable>, 'electionTimeoutUs' | 'quorum'>, ElectionTimeouts {}
