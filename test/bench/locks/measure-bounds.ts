import {
  measureNextGrantBound,
  runHolderCrashes,
  type LockBound,
} from '../../../src/bench/locks/bounds.ts';
import { getMetric } from '../../../src/bench/locks/check-fault.ts';
import type { LockScheme } from '../../../src/bench/locks/scheme.ts';

/** Measures every known bound of a scheme. */
export function measureBounds(scheme: LockScheme): LockBound[] {
  // Subscribed waiters retry as soon as the lock expires, so Redis removes the key before its
  // active expiry cycle does.
  const expires = scheme.protocol === 'redlock' && scheme.config['wait'] !== 'notify';
  const expiryBounds = expires ? measureRedisBounds(scheme) : [];
  return [measureNextGrantBound(scheme), ...expiryBounds];
}

/**
 * Measures how long a crashed client's keys stay in Redis, and how late Redis removes an expired
 * key.
 */
function measureRedisBounds(scheme: LockScheme): LockBound[] {
  const runs = runHolderCrashes(scheme);
  const maxMetric = (name: string): number => Math.max(...runs.map((run) => getMetric(run, name)));
  return [
    {
      scheme,
      what: 'lifetime of an orphaned lock key',
      rule: 'ttl + active expiry',
      boundUs: 10_100_000,
      measuredUs: maxMetric('orphan-life-max'),
    },
    {
      scheme,
      what: 'delay in removing an expired key',
      rule: 'active expiry',
      boundUs: 100_000,
      measuredUs: maxMetric('late-expiry-max'),
    },
  ];
}
