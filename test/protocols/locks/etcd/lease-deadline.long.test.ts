import { describe, expect, it } from 'vitest';

import { overrunBoundUs } from './bounds.ts';
import {
  createLeaseDeadline,
  type LeaseDeadlineMode,
} from '../../../../src/protocols/locks/etcd/lease-deadline.ts';
import { listUnexpected, loadScenario, runDocument, type Document } from './runs.ts';

describe('a lease measured from the request', () => {
  it('expires one TTL after the request, however late the response is', () => {
    const count = createLeaseDeadline('from-sending', 2_000_000);
    expect(count.untilUs(5_000_000, 5_900_000)).toBe(7_000_000);
  });
});

describe('a lease measured as in clientv3', () => {
  it('expires at the first once-per-second check after the TTL has passed since the last response', () => {
    const count = createLeaseDeadline('as-clientv3', 2_000_000);
    expect(count.untilUs(100_000, 300_000)).toBe(3_300_000);
    expect(count.untilUs(900_000, 1_000_000)).toBe(3_300_000);
    expect(count.untilUs(1_200_000, 1_299_999)).toBe(3_300_000);
    expect(count.untilUs(1_200_000, 1_300_000)).toBe(4_300_000);
  });
});

/** The base scenario. The tests make leases expire promptly and the hold outlast the partition. */
const cutOff = loadScenario('etcd-cut-off-holder-clientv3');
const [cut] = cutOff['faults'] as readonly object[];

/**
 * Returns the overrun in µs of a holder that is partitioned `afterMs` after its first lease, with a
 * message latency of up to `delayMs`.
 */
function overrunUs(
  leaseCounted: LeaseDeadlineMode,
  delayMs: number,
  afterMs: number,
  seed: string,
): number {
  const document = {
    ...cutOff,
    config: {
      ttl: '2s',
      leaseCounted,
      expiryCheck: '1ms',
      holds: { c1: '9s' },
      checkBelief: false,
    },
    network: { latency: ['1ms', `${delayMs}ms`], fifo: true },
    faults: [{ ...cut, after: `${afterMs}ms` }],
    require: undefined,
    properties: undefined,
  };
  const { figures, properties } = runDocument(document, seed);
  expect(properties.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  return figures.find(({ name }) => name === 'overrun-max')!.value;
}

/** Returns the maximum overrun over partitions at all phases of a second. */
function greatestOverrunUs(leaseCounted: LeaseDeadlineMode, delayMs: number): number {
  const afterMs = Array.from({ length: 14 }, (_, at) => 2_000 + 70 * at);
  return Math.max(...afterMs.map((ms) => overrunUs(leaseCounted, delayMs, ms, '1')));
}

describe('a partitioned holder with a message latency of up to 40 ms', () => {
  const delayMs = 40;

  it('never outlives its lease if it measures from the request', () => {
    expect(greatestOverrunUs('from-sending', delayMs)).toBe(
      overrunBoundUs('from-sending', delayMs * 1_000),
    );
  });

  it('outlives its lease by nearly the bound, and no more, if it measures as in clientv3', () => {
    const greatestUs = greatestOverrunUs('as-clientv3', delayMs);
    expect(greatestUs).toBeLessThanOrEqual(overrunBoundUs('as-clientv3', delayMs * 1_000));
    expect(greatestUs).toBeGreaterThan(0.8 * overrunBoundUs('as-clientv3', delayMs * 1_000));
  });
});

it('with the safer settings, a client still has its key when it acquires the lock, under any fault', () => {
  const faults = loadScenario('etcd-faults');
  const config = {
    ...(faults['config'] as Document),
    leaseCounted: 'from-sending',
    leasesWaitForDisk: true,
  };
  for (let seed = 1; seed <= 15; seed += 1)
    expect(listUnexpected(runDocument({ ...faults, config }, String(seed)))).toEqual([]);
});
