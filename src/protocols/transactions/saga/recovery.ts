import type { Surroundings, Wait } from '../../kit/protocol.ts';
import { repetitions, wait } from '../../kit/waits.ts';
import type { SagaConfig } from './config.ts';

/** The actions of a transfer or an order, each of which may have to be taken back. */
const STEPS = 3;

/** One step after the other is repeated until it is answered, forwards and then backwards. */
export function recovery(config: SagaConfig, around: Surroundings): readonly Wait[] {
  const { globalLocks, lockRetryUs, lockRetries } = config;
  return [
    wait('retryMax', config.retryMaxUs, 2 + STEPS * (repetitions(around) - 1)),
    wait('lockRetry', lockRetryUs, globalLocks ? STEPS * lockRetries : 0),
    wait('attemptTimeout', config.attemptTimeoutUs, repetitions(around)),
  ];
}
