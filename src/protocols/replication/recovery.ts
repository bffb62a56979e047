import type { Surroundings, Wait } from '../kit/protocol.ts';
import { repetitions, wait } from '../kit/waits.ts';
import type { StoreConfig } from './config.ts';

/**
 * Recovery takes a failover, the replicas' catch-up, and the time for clients to find the right
 * server.
 */
export function recovery(config: StoreConfig, around: Surroundings): readonly Wait[] {
  return [
    ...copiesWait(config, around),
    wait('operationTimeout', config.operationTimeoutUs),
    wait('attemptTimeout', config.attemptTimeoutUs, around.servers),
    wait('retryBackoff', config.retryBackoffUs, around.servers),
  ];
}

function copiesWait(config: StoreConfig, around: Surroundings): readonly Wait[] {
  const { failoverAfterUs, heartbeatUs } = config;
  const again = repetitions(around);
  switch (config.writes) {
    case 'primary':
      return [
        // Two replicas may campaign at once and then each wait up to twice as long. Catch-up
        // requests may also need retries.
        wait('failoverAfter', failoverAfterUs, (config.failover === 'automatic' ? 8 : 0) + again),
        wait('oldPrimaryServes', config.oldPrimaryServesUs),
        wait('heartbeat', heartbeatUs, 2 * again),
        wait('applyDelay', config.applyDelayUs, 2),
      ];
    case 'quorum':
      return [
        // Each anti-entropy round picks one random server.
        wait('antiEntropy', config.antiEntropyUs, 4 * around.servers * again),
        wait('retryHints', config.retryHintsUs, again),
      ];
    case 'regions':
      return [
        wait('heartbeat', heartbeatUs, (config.spread === 'log' ? 2 : 4 * around.servers) * again),
      ];
    case 'chain':
      // Failed servers are removed one at a time, and each must rejoin.
      return [
        wait('failoverAfter', failoverAfterUs, around.servers),
        wait('heartbeat', heartbeatUs, 4 * around.servers * again),
      ];
  }
}
