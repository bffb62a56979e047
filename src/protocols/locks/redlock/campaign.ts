import { PLAIN_KILL, selectFaults } from '../../../sim/index.ts';
import type { CampaignHints } from '../../kit/protocol.ts';
import type { RedlockConfig } from './config.ts';
import { smallRuns, smallRunVariants } from './small-runs.ts';

/**
 * Leases that expire during a run. They need fencing, servers that keep their keys, and a margin
 * for the default faults, which step wall clocks and let two clocks drift apart by 20%.
 */
const SHORT_LEASE = {
  ttl: '1s',
  retryDelay: '100ms',
  retryJitter: '50ms',
  fence: 'quorum-max-writeback',
  aof: 'always',
  serverClock: 'monotonic',
  driftPpm: 250_000,
};
const LONG_SECTIONS = { hold: ['5ms', '1200ms'] };
/** Only fencing protects the resource, so holders are paused and clocks jump beyond the leases. */
const FENCING_ONLY = { ...SHORT_LEASE, checkBelief: false, serverClock: 'wall', driftPpm: 10_000 };
/** A contender takes a lock as soon as it expires, while its patient holder still awaits a token. */
const RACING = {
  ...FENCING_ONLY,
  nodeTimeout: '400ms',
  retryDelay: '20ms',
  retryJitter: '20ms',
  allowEven: true,
};
/** A server that may have lost its keys stays silent until they would have expired. */
const DELAYED_RESTART = { restartDelay: '15s' };

export const campaign: CampaignHints = {
  smallRuns,
  smallRunVariants,
  variants: [],
  variantsAssume: [
    'pauses are shorter than leases',
    'messages arrive in time',
    'servers do not crash',
    'clocks do not jump',
    'validity-at-return',
    'liveness',
  ],
  suiteVariants: [
    [{}, {}, { retryCount: 2, driftConst: '10ms' }, { retryCount: -1, activeExpiry: '300ms' }],
    [{}, { nodeTimeout: '120ms' }],
    [
      {},
      SHORT_LEASE,
      { ...SHORT_LEASE, ...LONG_SECTIONS },
      { ...SHORT_LEASE, ...LONG_SECTIONS, extend: 'watchdog', onLoss: 'abort' },
      { ...SHORT_LEASE, ...LONG_SECTIONS, extend: 'auto', extendThreshold: '300ms' },
      { ...SHORT_LEASE, ...LONG_SECTIONS, extend: 'auto', maxExtensions: 1, holds: { c1: '2s' } },
      FENCING_ONLY,
      RACING,
      RACING,
      RACING,
      // Waiters that give up on lossy links would fill the queue faster than fairWait drains it.
      { ...SHORT_LEASE, fair: true, allowEven: true, fairWait: '1s', retryCount: -1 },
      // The other application's keys fill the memory at times, and a full server rejects locks.
      {
        ...SHORT_LEASE,
        maxmemory: '2kb',
        neighbourWrites: '500ms',
        neighbourValue: '4kb',
        neighbourTtl: '50ms',
      },
      { ...FENCING_ONLY, ...LONG_SECTIONS, check: 'none' },
      { ...FENCING_ONLY, fence: 'single-node-incr', gap: '20ms', resourceTimeout: '200ms' },
      {
        ...FENCING_ONLY,
        ...LONG_SECTIONS,
        extend: 'watchdog',
        onLoss: 'abort',
        lossCheckInterval: '100ms',
      },
      { ...DELAYED_RESTART, aof: 'everysec' },
      { ...DELAYED_RESTART, save: '1 1', saveTime: '50ms' },
    ],
    [{}, {}, { contact: 'sequential' }],
    [
      {},
      {},
      {},
      { wait: 'notify' },
      { wait: 'notify', newsWithin: '300ms' },
      { alsoLocks: { x: ['y'] } },
      { lockAtLeast: '50ms' },
    ],
    [{}, {}, { allowEven: true }],
  ],
  unvaried: {
    resourceChecks: 'it must agree with fence, which is varied',
    replication: 'a failover loses locks and tokens by design: see the scenario failover-async',
    replicationDelay: 'it needs replication: async',
    failoverAfter: 'it needs replication: async',
    maxmemoryPolicy: 'every other policy may evict a lock: see the scenario redis-evicts-locks',
    'disk-loss': 'a server without its disk has forgotten its locks and its token counters',
  },
  expendableDisks: () => [],
  focuses: [
    {
      name: 'fencing x clock jumps',
      config: {},
      kinds: selectFaults(
        ['jumps-clock', 'hits-many'],
        ['reorders-messages', 'hits-clients', 'short'],
        ['holds-messages', 'hits-clients'],
      ),
      isContended: true,
    },
    {
      name: 'lost holders',
      config: {},
      kinds: selectFaults(
        ['long', 'hits-clients', 'hits-one', '!restarts'],
        ['delays-messages', 'hits-clients'],
        ['changes-clock', 'hits-clients'],
        [...PLAIN_KILL, 'hits-one'],
      ),
    },
  ],
  // A lost release blocks all contenders until the lock expires.
  stallUs: ({ ttlUs, redis, retryDelayUs }: RedlockConfig) =>
    ttlUs + redis.activeExpiryUs + retryDelayUs,
  answersWithinUs: ({ nodeTimeoutUs }: RedlockConfig) => nodeTimeoutUs,
};
