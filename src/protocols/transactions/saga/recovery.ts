import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { countAttempts, wait } from '../../kit/waits.ts';
import type { SagaConfig } from './config.ts';

/** Number of actions in a transfer or an order, each of which may need compensation. */
const STEPS = 3;

/** Each step is retried in turn until it gets a response, first forward and then backward. */
export function recovery(config: SagaConfig, context: RecoveryContext): readonly Wait[] {
  const { globalLocks, lockRetryUs, lockRetries } = config;
  return [
    wait('retryMax', config.retryMaxUs, 2 + STEPS * (countAttempts(context) - 1)),
    wait('lockRetry', lockRetryUs, globalLocks ? STEPS * lockRetries : 0),
    wait('attemptTimeout', config.attemptTimeoutUs, countAttempts(context)),
  ];
}
