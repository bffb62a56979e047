import type { Surroundings, Wait } from '../kit/protocol.ts';
import { repetitions, wait } from '../kit/waits.ts';
import type { StoreConfig } from './config.ts';

/** Somebody takes over, the others catch up, and clients find both. */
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
        // Two may stand at once, and then each waits up to twice as long; a question for missing writes is asked again.
        wait('failoverAfter', failoverAfterUs, (config.failover === 'automatic' ? 8 : 0) + again),
        wait('oldPrimaryServes', config.oldPrimaryServesUs),
        wait('heartbeat', heartbeatUs, 2 * again),
        wait('applyDelay', config.applyDelayUs, 2),
      ];
    case 'quorum':
      return [
        // One of the others is drawn each time.
        wait('antiEntropy', config.antiEntropyUs, 4 * around.servers * again),
        wait('retryHints', config.retryHintsUs, again),
      ];
    case 'regions':
      return [
        wait('heartbeat', heartbeatUs, (config.spread === 'log' ? 2 : 4 * around.servers) * again),
      ];
    case 'chain':
      // The dead are taken out one by one, and each joins anew.
      return [
        wait('failoverAfter', failoverAfterUs, around.servers),
        wait('heartbeat', heartbeatUs, 4 * around.servers * again),
      ];
  }
}
