// The settings that the suites `sequential`, `causal` and `leaderless` vary.

import { PLAIN_KILL, PLAIN_POWER_LOSS, selectFaults } from '../../sim/index.ts';
import type { CampaignHints } from '../kit/protocol.ts';
import { READ_MODIFY_WRITE, type StoreConfig } from './config.ts';
import { causalRuns, leaderlessRuns, sequentialRuns } from './small-runs.ts';

const MAJORITY = { acknowledge: 'majority' };
const CLIENT_VARIANTS = [
  [{ operationTimeout: '500ms' }, { operationTimeout: '1s' }],
  [{}, { attemptTimeout: '100ms' }],
  [{}, { retryBackoff: '50ms' }],
];

function explain(reason: string, ...keys: readonly string[]): Record<string, string> {
  return Object.fromEntries(keys.map((key) => [key, reason]));
}

const UNVARIED = {
  ...explain('it selects the store', 'system', 'writes', 'reads', 'causal'),
  ...explain(
    'a server cannot tell that it has lost what it acknowledged',
    'disk-loss',
    'disk-damage',
  ),
};
const WITHOUT_QUORUMS = {
  ...UNVARIED,
  ...explain(
    'only leaderless quorums use it',
    'copies',
    'writeCopies',
    'readCopies',
    'repair',
    'hintsKept',
    'retryHints',
    'sloppy',
    'antiEntropy',
    'deletedKept',
    'logBuffer',
  ),
};
const PRIMARY_SAFETY_KEYS = [
  'afterThat',
  'primaryShows',
  'newPrimaryShows',
  'copiesShow',
  'flush',
  'successor',
  'fenced',
  'promotedBy',
  'rediscover',
  'oldPrimaryServes',
];
const PRIMARY_KEYS = [
  ...PRIMARY_SAFETY_KEYS,
  'copyHas',
  'acknowledgeWithin',
  'shipEvery',
  'applyDelay',
  'leastReplicas',
  'mostLag',
  'primaryAfterWrite',
  'failover',
  'failoverAfter',
];

const sequential: CampaignHints = {
  smallRuns: sequentialRuns,
  // The primary's lease relies on the configured timeout, so no replica may have a shorter one.
  unevenTimers: ({ failover, failoverAfterUs: [usualUs] }: StoreConfig, servers) =>
    failover === 'automatic' ? [{ timer: 'silence', servers, usualUs, minUs: usualUs }] : [],
  variants: [],
  variantsAssume: ['acknowledged-kept', 'clocks do not stop'],
  suiteVariants: [
    // With 1, a failover may lose writes, but the session guarantees must hold.
    [MAJORITY, MAJORITY, MAJORITY, MAJORITY, { acknowledge: 'all' }, { acknowledge: 1 }],
    [{}, { shipEvery: '10ms' }, { shipEvery: '50ms' }],
    [{}, {}, { applyDelay: '30ms' }],
    [{}, {}, { copyHas: 'applied' }],
    [{}, { acknowledgeWithin: '150ms' }],
    [{}, {}, {}, { primaryAfterWrite: '50ms' }],
    [
      {},
      { failoverAfter: '200ms' },
      { failoverAfter: '200ms' },
      { failoverAfter: '300ms', heartbeat: '100ms' },
      { failover: 'none' },
    ],
    ...CLIENT_VARIANTS,
  ],
  focuses: [
    {
      name: 'catch-up x restart x late copy',
      config: { ...MAJORITY, failover: 'automatic', failoverAfter: '500ms' },
      kinds: selectFaults(
        [...PLAIN_KILL, 'hits-one', 'short'],
        ['duplicates-messages', 'hits-servers', '!short'],
        ['holds-messages', 'hits-servers'],
      ),
    },
    {
      name: 'failover x power loss',
      config: { failover: 'automatic', failoverAfter: '200ms', heartbeat: '50ms' },
      kinds: selectFaults(['isolates', 'hits-leader'], ['splits-servers'], PLAIN_POWER_LOSS),
    },
    {
      name: 'failover x stalled disk x lost message',
      config: { ...MAJORITY, failover: 'automatic', failoverAfter: '200ms', heartbeat: '50ms' },
      kinds: selectFaults(['blocks-fsync'], ['drops-messages', 'hits-servers'], PLAIN_POWER_LOSS),
    },
    {
      name: 'fixed primary x stalled disk x power loss',
      config: { ...MAJORITY, failover: 'none' },
      kinds: selectFaults(['blocks-fsync'], PLAIN_POWER_LOSS),
    },
  ],
  unvaried: {
    ...WITHOUT_QUORUMS,
    ...explain('other values lose or expose writes in a failover', ...PRIMARY_SAFETY_KEYS),
    ...explain('the lease already stops a primary without replicas', 'leastReplicas', 'mostLag'),
    ...explain(
      'a single primary does not use it',
      'clock',
      'spread',
      'merge',
      'homes',
      'consistentRead',
    ),
  },
};

const causal: CampaignHints = {
  smallRuns: causalRuns,
  variants: [],
  suiteVariants: [
    [{}, { spread: 'gossip' }],
    [{}, {}, {}, {}, { homes: true }],
    [{}, {}, {}, {}, MAJORITY],
    [{}, { heartbeat: '150ms' }],
    ...CLIENT_VARIANTS,
  ],
  focuses: [
    {
      name: 'dependencies x partial partition',
      config: { spread: 'log', acknowledge: 1 },
      kinds: selectFaults(
        ['splits-servers'],
        ['cuts-one-way', 'hits-servers'],
        ['drops-messages', 'hits-servers'],
      ),
    },
    {
      name: 'versions x clock skew',
      config: {},
      kinds: selectFaults(['steps-clock', 'hits-one', 'hits-servers']),
    },
  ],
  unvaried: {
    ...WITHOUT_QUORUMS,
    clock: 'causal order needs a logical clock',
    consistentRead: 'stale reads within a region guarantee no level',
    merge: 'the causal checkers need reads and writes, not increments',
    ...explain('regions do not use it', ...PRIMARY_KEYS),
  },
};

const MAJORITIES = { writeCopies: 'majority', readCopies: 'majority' };
const ABD = { clock: 'asked', repair: 'before' };
/** A client that retries before a ballot can end, after three round trips, only preempts itself. */
const BALLOTS = { clock: 'promised', attemptTimeout: '300ms' };

/** @param schemes The ways to order writes. Each must guarantee a level. The focuses use the first. */
function createLeaderless(schemes: CampaignHints['variants'][number]): CampaignHints {
  return {
    smallRuns: leaderlessRuns,
    housekeeping: { config: { deletedKept: '240h' }, timers: ['compare', 'collect'] },
    variants: [],
    variantsAssume: ['linearizable'],
    suiteVariants: [
      [
        {},
        {},
        {},
        { copies: 2 },
        { copies: 4, writeCopies: 3, readCopies: 2 },
        { writeCopies: 'all', readCopies: 1 },
        { writeCopies: 1, readCopies: 'all' },
      ],
      [
        {},
        { retryHints: '100ms' },
        { hintsKept: '300ms', retryHints: '100ms' },
        { hintsKept: '0s' },
      ],
      [{}, { antiEntropy: '200ms' }],
      // Deleted values return if a tombstone expires before an outage or a jump of the clock ends.
      [{}, { deletedKept: '240h' }],
      ...CLIENT_VARIANTS,
      schemes,
    ],
    focuses: [
      {
        name: 'write-back x stalled disk x power loss',
        config: { ...schemes[0], ...MAJORITIES },
        kinds: selectFaults(['blocks-fsync'], PLAIN_POWER_LOSS),
        isContended: true,
      },
      {
        name: 'tombstones x missed writes',
        config: { ...schemes[0], ...MAJORITIES, hintsKept: '0s', deletedKept: '240h' },
        kinds: selectFaults(['isolates', 'hits-servers', 'hits-one'], [...PLAIN_KILL, 'hits-one']),
        isContended: true,
      },
      {
        name: 'read repair x lost and late writes',
        config: { ...schemes[0], ...MAJORITIES },
        kinds: selectFaults(['drops-messages', 'hits-servers'], ['holds-messages', 'hits-servers']),
        isContended: true,
      },
      {
        name: 'write-back x reads of one replica',
        config: { ...schemes[0], writeCopies: 'all', readCopies: 1 },
        kinds: selectFaults(['drops-messages', 'hits-servers'], ['holds-messages', 'hits-servers']),
      },
      {
        name: 'ballots x late messages',
        config: { ...BALLOTS, ...MAJORITIES },
        kinds: selectFaults(
          ['holds-messages', 'hits-servers'],
          ['duplicates-messages', 'hits-servers'],
        ),
        isContended: true,
      },
    ],
    unvaried: {
      ...UNVARIED,
      ...explain('leaderless quorums do not use it', ...PRIMARY_KEYS, 'acknowledge', 'heartbeat'),
      ...explain('only regions use it', 'spread', 'merge', 'homes', 'consistentRead'),
      logBuffer: 'it has no effect with flush: always',
      flush: 'other values lose writes in a power loss',
      sloppy: 'sloppy quorums may not intersect, so they guarantee no level',
    },
  };
}

const leaderless = createLeaderless([
  ABD,
  ABD,
  ABD,
  BALLOTS,
  BALLOTS,
  BALLOTS,
  { ...ABD, repair: 'afterwards' },
  { ...ABD, repair: 'never' },
]);
/** Read-modify-write operations need consensus. */
const leaderlessWithBallots = createLeaderless([BALLOTS]);

export const selectSuite: NonNullable<CampaignHints['select']> = (scenario) => {
  const { isSuite, suiteLevel, config, operations } = scenario;
  if (suiteLevel !== undefined) return { sequential, causal }[suiteLevel];
  if (!isSuite || config['writes'] !== 'quorum') return undefined;
  return operations.some((f) => READ_MODIFY_WRITE.includes(f)) ? leaderlessWithBallots : leaderless;
};
