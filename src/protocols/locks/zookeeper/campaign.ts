import { PLAIN_KILL, selectFaults } from '../../../sim/index.ts';
import { describeElectionTimer } from '../../consensus/raft/index.ts';
import type { CampaignHints } from '../../kit/protocol.ts';
import type { ZookeeperConfig } from './config.ts';
import { smallRuns, smallRunVariants } from './small-runs.ts';

/** Sessions that expire during a run, with fencing for the writes of their former holders. */
const SHORT_SESSION = {
  tick: '200ms',
  sessionTimeout: '1500ms',
  fence: 'czxid',
  onSuspended: 'assume-lost',
};
const LONG_SECTIONS = { hold: ['5ms', '3s'] };

export const campaign: CampaignHints = {
  smallRuns,
  smallRunVariants,
  variants: [],
  variantsAssume: [
    'pauses are shorter than leases',
    'messages arrive in time',
    'mutual-exclusion-belief',
  ],
  suiteVariants: [
    [
      {},
      { lock: 'read-write' },
      { lock: 'read-write', downgrade: true, holdReads: false },
      { lock: 'semaphore', permits: 1 },
      SHORT_SESSION,
      { ...SHORT_SESSION, ...LONG_SECTIONS },
      { ...SHORT_SESSION, ...LONG_SECTIONS, onSuspended: 'deadline' },
      // The timeout must outlast the reconnection that one lost message costs.
      { ...SHORT_SESSION, holds: { c1: '4s' }, acquireTimeout: '3s' },
      // Only fencing protects the resource, so holders are also paused beyond their sessions.
      {
        ...SHORT_SESSION,
        checkBelief: false,
        check: 'none',
        gap: '20ms',
        resourceTimeout: '200ms',
      },
      { ...SHORT_SESSION, ...LONG_SECTIONS, checkBelief: false, onSuspended: 'keep' },
      {
        ...SHORT_SESSION,
        checkBelief: false,
        check: 'none',
        sessionTimeout: '600ms',
        hold: ['5ms', '1s'],
      },
    ],
    // With the defaults, a silent leader outlasts most runs.
    [
      {},
      { syncLimit: 1 },
      { electionTimeout: ['200ms', '400ms'], heartbeat: '60ms', syncLimit: 1 },
    ],
    [{}, { snapshotEvery: 10 }],
    [{}, {}, { cleanParent: true }, { reenter: true }],
    [{ retryWhenGone: false }, {}, {}],
    [{}, {}, {}, { watchWith: 'exists' }],
    [{}, {}, {}, {}, { revokeAfter: '300ms', onSuspended: 'assume-lost' }],
    // The sequence counters overflow after a few contenders.
    [{}, {}, {}, { firstSequence: 0x7fff_fffa }],
    [{}, {}, {}, { weakEnsemble: true }],
  ],
  unvaried: {
    resourceChecks: 'it must agree with fence, which is varied',
    watch: 'watch: all violates no-herd by design',
    guid: 'without it, a lost response leaves a znode that blocks the queue by design',
    guaranteedDelete: 'without it, a lost delete leaves a znode that blocks the queue by design',
  },
  // The last server is the resource, which has no replica.
  expendableDisks: (_config, servers) => (servers.length > 3 ? servers.slice(0, -1) : []),
  unevenTimers: ({ raft }: ZookeeperConfig, servers, roundTripUs) => [
    { ...describeElectionTimer(raft, servers.slice(0, -1), roundTripUs), outsiderConfig: {} },
  ],
  focuses: [
    {
      name: 'late requests x restart',
      config: {},
      kinds: selectFaults(
        ['reorders-messages', 'hits-clients', 'long'],
        ['duplicates-messages', 'hits-clients', 'long'],
        [...PLAIN_KILL, '!hits-many'],
        ['isolates', 'hits-servers', 'hits-one'],
      ),
    },
    {
      name: 'late forwards x moved sessions',
      config: {},
      kinds: selectFaults(
        ['reorders-messages', 'hits-servers', 'long'],
        ['holds-messages', 'hits-servers'],
        ['drops-messages', 'hits-clients'],
        ['cuts-one-way', 'hits-clients'],
      ),
    },
    {
      name: 'lost holders',
      config: { ...SHORT_SESSION, hold: ['2s', '3s'], checkBelief: true },
      kinds: selectFaults(
        ['isolates', 'hits-clients'],
        ['isolates', 'hits-leader'],
        ['pauses', 'hits-servers', 'hits-one'],
      ),
      isContended: true,
    },
    {
      name: 'fencing x isolated servers',
      config: { ...SHORT_SESSION, syncLimit: 15, sessionTimeout: '600ms', hold: ['1s', '2s'] },
      kinds: selectFaults(['isolates', 'hits-servers', 'hits-one']),
      isContended: true,
    },
    {
      name: 'fencing x stalled holders',
      config: {
        ...SHORT_SESSION,
        sessionTimeout: '600ms',
        checkBelief: false,
        check: 'none',
        hold: ['5ms', '200ms'],
      },
      kinds: selectFaults(['pauses', 'hits-clients'], ['holds-messages', 'hits-clients']),
      isContended: true,
    },
  ],
  // Opening a session takes two round trips (client to server, server to server) within the
  // connect timeout. Acquiring takes those two for the create and one for the list, within the
  // acquire timeout.
  answersWithinUs: ({ sessionTimeoutUs, acquireTimeoutUs }: ZookeeperConfig, servers) =>
    Math.min(sessionTimeoutUs / (servers - 1) / 2, acquireTimeoutUs / 3),
  stallUs: ({ sessionTimeoutUs, tickUs }: ZookeeperConfig) => sessionTimeoutUs + tickUs,
};
