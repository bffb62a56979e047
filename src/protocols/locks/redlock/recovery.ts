import { sectionWaits } from '../common/index.ts';
import type { Surroundings, Wait } from '../../kit/protocol.ts';
import { leasesLost, readsOf, wait } from '../../kit/waits.ts';
import type { RedlockConfig } from './config.ts';

/** Of those who ask at the same time none may get a majority; then they ask again after different pauses. */
const ATTEMPTS = 3;

/** The locks of the dead run out, on servers that may have been silent for a while after their restart. */
export function recovery(config: RedlockConfig, around: Surroundings): readonly Wait[] {
  const { redis, failover, fair, contact, nodes } = config;
  const locks = leasesLost(around, 2, config.nodeTimeoutUs);
  const attempts = ATTEMPTS * readsOf(around);
  return [
    wait('ttl', config.ttlUs, locks),
    // Each who asks keeps the lock so long, as do those who hold one now; the last of all waits for the others.
    wait('lockAtLeast', config.lockAtLeastUs, readsOf(around) + around.clients.length),
    wait('activeExpiry', redis.activeExpiryUs, locks),
    wait('restartDelay', redis.restartDelayUs),
    wait('failoverAfter', failover ? config.failoverAfterUs : 0, 2),
    wait('fairWait', fair ? config.fairWaitUs : 0, around.clients.length * locks),
    wait('retryDelay', config.retryDelayUs + config.retryJitterUs, attempts),
    wait(
      'nodeTimeout',
      config.nodeTimeoutUs,
      contact === 'sequential' ? attempts * nodes : attempts,
    ),
    ...sectionWaits(config, around),
  ];
}
