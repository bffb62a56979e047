import { expect, it } from 'vitest';

import { SimulatedEtcd } from './etcd-simulated.ts';
import { measureEtcdTiming } from './etcd-timing.ts';
import { expectTimes, recorded } from './expected-timing.ts';

it.each([
  ['the real etcd, when it was recorded,', () => Promise.resolve(recorded)],
  ['the simulated etcd', () => measureEtcdTiming(new SimulatedEtcd())],
] as const)('%s expires leases within one lessor check of their TTL', async (_, show) => {
  const timing = await show();
  expectTimes(timing);
  expect(timing.leastTtlMs).toBe(recorded.leastTtlMs);
  expect(timing.keepAliveOfUnknown).toBe(recorded.keepAliveOfUnknown);
  expect(timing.revoked).toEqual(recorded.revoked);
});

it('a one-second lease is raised to the minimum TTL, and a revoke deletes all keys in one revision', () => {
  expect(recorded.leastTtlMs).toBe(2_000);
  expect(recorded.keepAliveOfUnknown).toBe('LeaseNotFound');
  expect(recorded.revoked).toEqual({ keysLeft: 0, revisions: 1 });
});
