import type { CampaignHints } from '../../kit/protocol.ts';
import type { RedlockConfig } from './config.ts';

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

export const campaign: CampaignHints = {
  variants: [],
  suiteVariants: [
    [
      {},
      SHORT_LEASE,
      { ...SHORT_LEASE, ...LONG_SECTIONS },
      { ...SHORT_LEASE, ...LONG_SECTIONS, extend: 'watchdog', onLoss: 'abort' },
      { ...SHORT_LEASE, ...LONG_SECTIONS, extend: 'auto', extendThreshold: '300ms' },
      // Only fencing protects the resource, so holders are also paused beyond their leases.
      { ...SHORT_LEASE, judgeBelief: false },
      { ...SHORT_LEASE, ...LONG_SECTIONS, judgeBelief: false, check: 'none' },
    ],
    [{}, { nodeTimeout: '120ms' }],
    [{}, {}, { contact: 'sequential' }],
    [{}, {}, { wait: 'notify' }],
  ],
  focuses: [],
  // A lost release blocks all contenders until the lock expires.
  stallUs: ({ ttlUs, redis, retryDelayUs }: RedlockConfig) =>
    ttlUs + redis.activeExpiryUs + retryDelayUs,
  answersWithinUs: ({ nodeTimeoutUs }: RedlockConfig) => nodeTimeoutUs,
};
