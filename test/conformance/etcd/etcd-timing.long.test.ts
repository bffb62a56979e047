import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { SimulatedEtcd } from './etcd-simulated.ts';
import {
  CHECK_MS,
  ELECTION_MS,
  measureEtcdTiming,
  TTL_MS,
  type EtcdTiming,
} from './etcd-timing.ts';
import { RealEtcd } from './real-etcd.ts';
import { IS_RECORDING, REAL_TIMING } from '../mode.ts';

const GOLDEN = new URL('../../golden/etcd-3.4.23-timing.json', import.meta.url);
const recorded = JSON.parse(readFileSync(GOLDEN, 'utf8')) as EtcdTiming;

/** Tolerance for request latency, polling every 20 ms, and the transaction that revokes a lease. */
const SLACK_MS = 150;

/** Expects a lease to expire no earlier than its TTL, and at most one lessor check later. */
function expectWindow(ms: number, ttlMs: number): void {
  expect(ms).toBeGreaterThanOrEqual(ttlMs - SLACK_MS);
  expect(ms).toBeLessThanOrEqual(ttlMs + CHECK_MS + SLACK_MS);
}

function expectTimes(timing: EtcdTiming): void {
  expectWindow(timing.goneAfterGrantMs, TTL_MS);
  expectWindow(timing.goneAfterKeepAliveMs, TTL_MS);
  // A new leader resets every lease to its full TTL plus one election timeout.
  expectWindow(timing.goneAfterRestartMs, TTL_MS + ELECTION_MS);
}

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

it('a real etcd server has the same lease timing', REAL_TIMING, async () => {
  const server = new RealEtcd(19_043);
  try {
    await server.start();
    const real = await measureEtcdTiming(server);
    if (IS_RECORDING) writeFileSync(GOLDEN, `${JSON.stringify(real, null, 2)}\n`);
    expectTimes(real);
    const { leastTtlMs, keepAliveOfUnknown, revoked } = recorded;
    expect(real).toMatchObject({ leastTtlMs, keepAliveOfUnknown, revoked });
  } finally {
    await server.stop();
  }
});
