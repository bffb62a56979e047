import type { RecoveryContext, Wait } from '../kit/protocol.ts';
import { countAttempts, wait } from '../kit/waits.ts';
import type { StoreConfig } from './config.ts';

/**
 * Recovery takes a failover, the replicas' catch-up, and the time for clients to find the right
 * server.
 */
export function recovery(config: StoreConfig, context: RecoveryContext): readonly Wait[] {
  return [
    ...getReplicaWaits(config, context),
    wait('operationTimeout', config.operationTimeoutUs),
    wait('attemptTimeout', config.attemptTimeoutUs, context.servers),
    wait('retryBackoff', config.retryBackoffUs, context.servers),
  ];
}

function getReplicaWaits(config: StoreConfig, context: RecoveryContext): readonly Wait[] {
  const { failoverAfterUs, heartbeatUs } = config;
  const retries = countAttempts(context);
  switch (config.writes) {
    case 'primary':
      return [
        // Two replicas may campaign at once and then each wait up to twice as long. Catch-up
        // requests may also need retries.
        wait('failoverAfter', failoverAfterUs, (config.failover === 'automatic' ? 8 : 0) + retries),
        wait('oldPrimaryServes', config.oldPrimaryServesUs),
        wait('heartbeat', heartbeatUs, 2 * retries),
        wait('applyDelay', config.applyDelayUs, 2),
      ];
    case 'quorum':
      return [
        // Each anti-entropy round picks one random server.
        wait('antiEntropy', config.antiEntropyUs, 4 * context.servers * retries),
        wait('retryHints', config.retryHintsUs, retries),
      ];
    case 'regions':
      return [
        wait(
          'heartbeat',
          heartbeatUs,
          (config.spread === 'log' ? 2 : 4 * context.servers) * retries,
        ),
      ];
    case 'chain':
      // Failed servers are removed one at a time, and each must rejoin.
      return [
        wait('failoverAfter', failoverAfterUs, context.servers),
        wait('heartbeat', heartbeatUs, 4 * context.servers * retries),
      ];
  }
}
