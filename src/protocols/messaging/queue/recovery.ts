import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { countAttempts, wait } from '../../kit/waits.ts';
import type { MessagingConfig } from './config.ts';

/**
 * Recovery waits for the check-back of unresolved half messages, for rebalancing, and for a
 * rejected message to pass through the whole retry table.
 */
export function recovery(config: MessagingConfig, context: RecoveryContext): readonly Wait[] {
  const { mode, retryTableUs, replicas } = config;
  const attempts = countAttempts(context);
  const pausesUs = retryTableUs.reduce((sum, pauseUs) => sum + pauseUs, 0);
  const half = mode === 'half';
  return [
    wait('localTx', config.localTxUs[1], 2),
    wait('sendTimeout', config.sendTimeoutUs, (config.sendRetries + 1) * attempts),
    wait('immunity', half ? config.immunityUs : 0),
    wait('checkInterval', half ? config.checkIntervalUs : 0, 1 + attempts),
    wait('claimLease', half ? 0 : config.claimLeaseUs),
    wait('relayEvery', config.relayEveryUs, 1 + attempts),
    wait('opBatch', config.opBatchUs, 2),
    wait('flushEvery', config.flush === 'async' ? config.flushEveryUs : 0, 2),
    wait('replicaTimeout', replicas > 0 ? config.replicaTimeoutUs : 0, 2),
    wait('alignTimeout', replicas > 0 ? config.alignTimeoutUs : 0, 2),
    wait('memberTimeout', config.memberTimeoutUs),
    wait('pullTimeout', config.pullTimeoutUs, attempts * 2),
    wait('retryTable', pausesUs),
    wait('attemptTimeout', config.attemptTimeoutUs, attempts),
  ];
}
