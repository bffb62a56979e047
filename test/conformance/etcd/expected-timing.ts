import { readFileSync } from 'node:fs';
import { expect } from 'vitest';

import { CHECK_MS, ELECTION_MS, TTL_MS, type EtcdTiming } from './etcd-timing.ts';

export const GOLDEN = new URL('../../golden/etcd-3.4.23-timing.json', import.meta.url);
export const recorded = JSON.parse(readFileSync(GOLDEN, 'utf8')) as EtcdTiming;

/** Tolerance for request latency, polling every 20 ms, and the transaction that revokes a lease. */
const SLACK_MS = 150;

/** Expects a lease to expire no earlier than its TTL, and at most one lessor check later. */
function expectWindow(ms: number, ttlMs: number): void {
  expect(ms).toBeGreaterThanOrEqual(ttlMs - SLACK_MS);
  expect(ms).toBeLessThanOrEqual(ttlMs + CHECK_MS + SLACK_MS);
}

export function expectTimes(timing: EtcdTiming): void {
  expectWindow(timing.goneAfterGrantMs, TTL_MS);
  expectWindow(timing.goneAfterKeepAliveMs, TTL_MS);
  // A new leader resets every lease to its full TTL plus one election timeout.
  expectWindow(timing.goneAfterRestartMs, TTL_MS + ELECTION_MS);
}
