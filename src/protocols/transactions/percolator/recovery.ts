import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { countLeaseExpirations, wait } from '../../kit/waits.ts';
import type { PercolatorConfig } from './config.ts';

/**
 * A client may keep running until its operation times out. The stores then find and resolve its
 * abandoned locks.
 */
export function recovery(config: PercolatorConfig, context: RecoveryContext): readonly Wait[] {
  const rounds = 1 + countLeaseExpirations(context, 2, config.attemptTimeoutUs);
  return [
    wait('operationTimeout', config.operationTimeoutUs),
    wait('ttl', config.ttlUs),
    wait('sweepEvery', config.sweepEveryUs, rounds),
    wait('attemptTimeout', config.attemptTimeoutUs, 2),
  ];
}
