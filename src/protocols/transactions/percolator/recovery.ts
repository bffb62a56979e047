import type { Surroundings, Wait } from '../../kit/protocol.ts';
import { leasesLost, wait } from '../../kit/waits.ts';
import type { PercolatorConfig } from './config.ts';

/**
 * A client may keep running until its operation times out. The stores then find and resolve its
 * abandoned locks.
 */
export function recovery(config: PercolatorConfig, around: Surroundings): readonly Wait[] {
  const rounds = 1 + leasesLost(around, 2, config.attemptTimeoutUs);
  return [
    wait('operationTimeout', config.operationTimeoutUs),
    wait('ttl', config.ttlUs),
    wait('sweepEvery', config.sweepEveryUs, rounds),
    wait('attemptTimeout', config.attemptTimeoutUs, 2),
  ];
}
