import { describe, expect, it } from 'vitest';

import { paxosCommit } from '../../../../src/protocols/transactions/paxos-commit/index.ts';
import { crashSweep, getMetric, withVerdict } from '../../monitored-run.ts';
import { oneOrder, runWithMonitor } from './one-order.ts';

/**
 * Covers an inquiry after 200 ms, the takeover delay of the next members, two round trips and their
 * fsyncs.
 */
const BOUND_US = 200_000 + 2 * 50_000 + 60_000;

describe('Paxos Commit with a server crash during one transaction', () => {
  it.each(['tm1', 'tm2', 'rm1'])('F = 1, crash of %s: no property is violated', (node) => {
    const { runs, broken } = crashSweep(
      paxosCommit,
      (faults) => oneOrder(1, faults),
      node,
      150,
      31,
    );
    expect(broken).toEqual([]);
    expect(runs).toBeGreaterThan(60);
  });

  it.each(['tm', 'rm1'])('F = 0, crash of %s: no property is violated', (node) => {
    const name = node === 'tm' ? 'tm1' : node;
    expect(crashSweep(paxosCommit, (faults) => oneOrder(0, faults), name, 150, 15).broken).toEqual(
      [],
    );
  });
});

describe('in-doubt time while the leader is down', () => {
  const doubtUs = (f: number, awayMs: number, event: number): number => {
    const fault = `faults: [{ id: crash, when: { event: ${event} }, kind: power-loss, target: tm1, for: ${awayMs}ms, mayMiss: true }]`;
    const { result } = runWithMonitor(oneOrder(f, fault));
    expect(withVerdict(result, 'violated')).toEqual([]);
    return getMetric(result, 'in-doubt-max');
  };

  it.each([1, 2])('is bounded with F = %i, regardless of when the leader crashes', (f) => {
    const { events } = runWithMonitor(oneOrder(f)).result;
    for (let event = 1; event <= events; event += 1)
      expect(doubtUs(f, 1_800, event)).toBeLessThanOrEqual(BOUND_US);
  });

  it('lasts as long as the downtime with F = 0, as in two-phase commit', () => {
    const { events } = runWithMonitor(oneOrder(0)).result;
    const longest = (awayMs: number): number =>
      Math.max(...Array.from({ length: events }, (_, index) => doubtUs(0, awayMs, index + 1)));
    for (const awayMs of [600, 1_800]) expect(longest(awayMs)).toBeGreaterThan(awayMs * 1_000);
  });
});
