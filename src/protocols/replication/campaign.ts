// The settings that the suites `sequential` and `causal` vary.

import { PLAIN_KILL, PLAIN_POWER_LOSS, selectFaults } from '../../sim/index.ts';
import type { CampaignHints } from '../kit/protocol.ts';
import type { StoreConfig } from './config.ts';
import { causalRuns, sequentialRuns } from './small-runs.ts';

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
  ),
  ...explain(
    'a server cannot tell that it has lost what it acknowledged',
    'disk-loss',
    'disk-damage',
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
  'oldPrimaryServes',
];

const sequential: CampaignHints = {
  smallRuns: sequentialRuns,
  // The primary's lease relies on the configured timeout, so no replica may have a shorter one.
  unevenTimers: ({ failover, failoverAfterUs: usualUs }: StoreConfig, servers) =>
    failover === 'automatic' ? [{ timer: 'silence', servers, usualUs, minUs: usualUs }] : [],
  variants: [],
  suiteVariants: [
    // With 1, a failover may lose writes. That is excused, but the session guarantees must hold.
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
    ...UNVARIED,
    ...explain('other values lose or expose writes in a failover', ...PRIMARY_SAFETY_KEYS),
    ...explain('the lease already stops a primary without replicas', 'leastReplicas', 'mostLag'),
    ...explain('a single primary does not use it', 'clock', 'spread', 'merge', 'homes'),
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
  ],
  unvaried: {
    ...UNVARIED,
    clock: 'causal order needs a logical clock',
    merge: 'the causal checkers need reads and writes, not increments',
    ...explain(
      'regions do not use it',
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
    ),
  },
};

export const bySuiteLevel: NonNullable<CampaignHints['bySuiteLevel']> = { sequential, causal };
