import { sectionWaits } from '../common/index.ts';
import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { countLeaseExpirations, countFinalReads, wait } from '../../kit/waits.ts';
import type { RedlockConfig } from './config.ts';

/** Concurrent attempts may split the votes. The clients then retry after different delays. */
const ATTEMPTS = 3;

/**
 * Recovery waits for the locks of crashed clients to expire, and for the restart delay of the
 * servers.
 */
export function recovery(config: RedlockConfig, context: RecoveryContext): readonly Wait[] {
  const { redis, failover, fair, contact, nodes } = config;
  const locks = countLeaseExpirations(context, 2, config.nodeTimeoutUs);
  const attempts = ATTEMPTS * countFinalReads(context);
  return [
    wait('ttl', config.ttlUs, locks),
    // Each final read and each current holder keeps the lock for this long, and the last client
    // waits for all of them.
    wait('lockAtLeast', config.lockAtLeastUs, countFinalReads(context) + context.clients.length),
    wait('activeExpiry', redis.activeExpiryUs, locks),
    wait('restartDelay', redis.restartDelayUs),
    wait('failoverAfter', failover ? config.failoverAfterUs : 0, 2),
    wait('fairWait', fair ? config.fairWaitUs : 0, context.clients.length * locks),
    wait('retryDelay', config.retryDelayUs + config.retryJitterUs, attempts),
    wait(
      'nodeTimeout',
      config.nodeTimeoutUs,
      contact === 'sequential' ? attempts * nodes : attempts,
    ),
    ...sectionWaits(config, context),
  ];
}
