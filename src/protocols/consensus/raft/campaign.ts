import { selectFaults, PLAIN_KILL } from '../../../sim/index.ts';
import { FOCUS_FAULTS } from '../key-value/index.ts';
import type { CampaignHints, UnevenTimer } from '../../kit/protocol.ts';
import type { RaftConfig } from './config.ts';
import { smallRuns, smallRunVariants } from './small-runs.ts';

/**
 * The default fault profile drifts clocks by up to 10% either way, so two servers may differ by
 * twice that.
 */
const LEASE = {
  reads: 'lease',
  followerReads: false,
  checkQuorum: true,
  stickyLeader: true,
  clockDriftPpm: 250_000,
};

/** A read through the log would need one of these sessions, and never complete on slow links. */
const SHORT_SESSIONS = { reads: 'readIndex', sessions: true, sessionExpiry: '40ms' };

/**
 * A timeout must outlast a lost heartbeat and an election (Raft §5.6). A lease relies on the
 * configured minimum.
 */
export function describeElectionTimer(
  { electionTimeoutMinUs: usualUs, heartbeatUs, reads }: RaftConfig,
  servers: readonly string[],
  roundTripUs: number,
): UnevenTimer {
  const minUs = reads === 'lease' ? usualUs : 2 * (heartbeatUs + roundTripUs);
  return { timer: 'election', servers, usualUs, minUs };
}

/** Options that swarm testing varies, and the faults that are most likely to break each feature. */
export const campaign: CampaignHints = {
  smallRuns,
  smallRunVariants,
  small: { sessions: false },
  variantsAssume: ['clocks do not stop', 'requests are not duplicated', 'terms-settle'],
  elections: { mark: 'leader', timer: 'election', config: { reads: 'readIndex' } },
  unevenTimers: (config: RaftConfig, servers, roundTripUs) => [
    {
      ...describeElectionTimer(config, servers.slice(0, config.voters), roundTripUs),
      outsiderConfig: {
        reads: 'readIndex',
        preVote: true,
        checkQuorum: true,
        reconfigureEvery: '0s',
        transferEvery: '0s',
      },
    },
  ],
  variants: [
    // Slow backtracking only suits short logs, so it is never combined with reads through the log.
    [
      { reads: 'readIndex' },
      { reads: 'readIndex', followerReads: true },
      { reads: 'readIndex', backtracking: 'slow' },
      LEASE,
      { reads: 'log' },
    ],
    [{}, { preVote: true }, { preVote: true, checkQuorum: true }, { stickyLeader: true }],
    [{}, { snapshotEvery: 8 }, { snapshotEvery: 25 }],
    [{}, { snapshotChunk: 4 }],
    [
      {},
      {},
      { reconfigureEvery: '250ms' },
      { reconfigureEvery: '250ms', membershipChange: 'joint' },
      { learners: 1 },
    ],
    [{}, {}, { transferEvery: '400ms' }],
    [
      {},
      { entriesPerAppend: 1 },
      { entriesPerAppend: 1 },
      { entriesPerAppend: 1 },
      { entriesPerAppend: 2 },
    ],
    // One entry for each round trip would be less than the clients' retries add.
    [{}, {}, {}, {}, { pipeline: false, entriesPerAppend: 64 }, { inflightEntries: 4 }],
    [{}, { requests: 'forward' }],
    [{}, {}, { sessionExpiry: '1s' }],
    [{}, { batch: '5ms' }],
    [{}, { syncsInFlight: 4 }],
  ],
  suiteVariants: [
    [{}, {}, { electionTimeout: ['150ms', '200ms'], heartbeat: '30ms' }],
    [{}, {}, {}, { voters: 3 }],
    [{}, {}, {}, {}, { autoLeave: false }],
    [{}, {}, {}, { uncommittedEntries: 4 }],
    [{}, {}, {}, {}, { sessions: false }],
    [{}, {}, { operationTimeout: '500ms' }, { attemptTimeout: '500ms' }],
    [{}, {}, { retryBackoff: '5ms' }],
  ],
  // The operator could shrink the voters to a set whose majority needs the lost server.
  expendableDisks: ({ voters, reconfigureEveryUs, reconfigure }: RaftConfig, servers) =>
    voters >= 3 && reconfigureEveryUs === 0 && reconfigure.length === 0 ? servers : [],
  unvaried: {
    quorum: 'only a majority is accepted',
    logs: 'it sets up a scripted situation, and faults produce divergent logs anyway',
    reconfigure: 'it scripts the changes that `reconfigureEvery` draws at random',
  },
  focuses: [
    {
      name: 'membership x partition x crash',
      config: { reconfigureEvery: '150ms' },
      kinds: FOCUS_FAULTS.elections,
    },
    {
      name: 'joint membership x partition x crash',
      config: { reconfigureEvery: '100ms', membershipChange: 'joint', autoLeave: true },
      kinds: FOCUS_FAULTS.elections,
    },
    {
      name: 'snapshot x membership',
      config: { snapshotEvery: 4, snapshotChunk: 2, reconfigureEvery: '200ms' },
      kinds: [
        ...FOCUS_FAULTS.messageOrder,
        ...selectFaults([...PLAIN_KILL, '!hits-many'], ['isolates', 'hits-servers', 'hits-one']),
      ],
    },
    {
      name: 'reads x pause',
      config: { reads: 'readIndex' },
      kinds: FOCUS_FAULTS.reads,
    },
    {
      name: 'lease x drift',
      config: { ...LEASE, transferEvery: '300ms' },
      kinds: selectFaults(
        ['drifts-clock', 'hits-servers'],
        ['hits-leader', '!restarts'],
        ['cuts-one-way', 'hits-servers'],
        ['delays-messages', 'hits-servers'],
      ),
    },
    {
      name: 'sync x power loss',
      config: {},
      kinds: FOCUS_FAULTS.durability,
    },
    {
      name: 'session expiry x copies',
      config: SHORT_SESSIONS,
      kinds: selectFaults(
        ['duplicates-messages', 'hits-clients'],
        ['drops-messages', 'hits-clients'],
        ['reorders-messages', 'hits-clients', 'short'],
      ),
      isContended: true,
    },
    { name: 'order of messages', config: {}, kinds: FOCUS_FAULTS.messageOrder },
  ],
};
