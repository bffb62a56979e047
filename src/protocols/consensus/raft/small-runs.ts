import type { CampaignHints, SmallRun } from '../../kit/protocol.ts';
import {
  appendAt,
  CLIENT_VARIANTS,
  createLocalReadsRun,
  ELECTION_RUN,
  FAILOVER_RUN,
  FIRST_ELECTION,
  READ_AT_TAKEOVER,
  RESTART_RUN,
} from '../key-value/index.ts';

const topology = { servers: 3, clients: 1 };
const LEASE = { reads: 'lease', checkQuorum: true, stickyLeader: true };

export const smallRuns: readonly SmallRun[] = [
  ELECTION_RUN,
  {
    ...FAILOVER_RUN,
    // The leader's clock is almost as slow as a lease allows, and its followers time out early.
    config: { clockDriftPpm: 410_000, electionTimeout: ['150ms', '220ms'] },
    faults: [
      ...FAILOVER_RUN.faults,
      { at: '0s', kind: 'clock-drift', target: 'n1', ppm: -400_000 },
    ],
  },
  RESTART_RUN,
  {
    name: 'a leadership transfer',
    topology,
    config: { transferEvery: '200ms' },
    duration: '450ms',
    script: [appendAt('20ms', 'a'), READ_AT_TAKEOVER],
    faults: [FIRST_ELECTION],
  },
  {
    name: 'a snapshot sent to a follower',
    topology,
    config: { snapshotEvery: 2 },
    duration: '500ms',
    script: [appendAt('20ms', 'a'), appendAt('130ms', 'b')],
    faults: [FIRST_ELECTION, { at: '0s', for: '70ms', kind: 'isolate', target: 'n3' }],
  },
  {
    name: 'a membership change that replaces the leader',
    topology,
    config: { voters: 2, reconfigure: [{ at: '20ms', add: 'n3', remove: 'n1' }] },
    duration: '800ms',
    script: [appendAt('20ms', 'a'), READ_AT_TAKEOVER],
    faults: [FIRST_ELECTION],
  },
  createLocalReadsRun('leaderLocal'),
  createLocalReadsRun('anyLocal'),
];

export const smallRunVariants: CampaignHints['variants'] = [
  [{}, LEASE, { followerReads: true }, { reads: 'log' }],
  [{}, { preVote: true }],
  [{}, { checkQuorum: true }],
  [{}, { stickyLeader: true }],
  [{}, { learners: 1 }],
  [{}, { membershipChange: 'joint' }, { membershipChange: 'joint', autoLeave: false }],
  [{}, { backtracking: 'slow' }],
  [{}, { pipeline: false }, { inflightEntries: 1 }],
  [{}, { entriesPerAppend: 1 }],
  [{}, { uncommittedEntries: 2 }],
  [{}, { batch: '5ms' }],
  [{}, { syncsInFlight: 4 }],
  [{}, { snapshotEvery: 2 }],
  [{}, { snapshotChunk: 1 }],
  ...CLIENT_VARIANTS,
];
