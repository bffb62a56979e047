import { describe, expect, it } from 'vitest';

import { commit } from '../../../../src/protocols/transactions/two-phase/index.ts';
import { crashSweep, getMetric, withVerdict } from '../../monitored-run.ts';
import { oneOrder, runWithMonitor } from './harness.ts';

/** Crashes one node at every event of one transaction. */
function sweep(config: string, node: string, maxEvents = 15): ReturnType<typeof crashSweep> {
  return crashSweep(commit, (faults) => oneOrder(config, faults), node, 150, maxEvents);
}

describe('a crash during one transaction with three resource managers', () => {
  it.each(['abort', 'nothing', 'commit'])(
    'a coordinator crash with presumed %s violates no property',
    (presume) => {
      const { runs, broken } = sweep(`presume: ${presume}`, 'n1', 31);
      expect(broken).toEqual([]);
      expect(runs).toBeGreaterThan(60);
    },
  );

  it.each(['abort', 'nothing', 'commit'])(
    'a resource manager crash with presumed %s violates no property',
    (presume) => {
      expect(sweep(`presume: ${presume}`, 'n2').broken).toEqual([]);
    },
  );

  it('a crash with cooperative termination violates no property', () => {
    for (const node of ['n1', 'n4'])
      expect(sweep('termination: cooperative', node).broken).toEqual([]);
  });
});

describe('in-doubt time', () => {
  const away = (downMs: number, trigger: string) =>
    runWithMonitor(
      oneOrder(
        '',
        `faults: [{ id: crash, when: ${trigger}, kind: power-loss, target: n1, for: ${downMs}ms }]`,
      ),
    ).monitor.metrics.doubt.maxUs;
  /** Crashes the coordinator after all have voted but before the first vote arrives. */
  const inTheWindow = '{ message: Vote, on: sent, nth: 3 }';

  it('grows with the downtime of the coordinator, because two-phase commit blocks', () => {
    for (const downMs of [200, 800, 1_600]) {
      const doubtUs = away(downMs, inTheWindow);
      expect(doubtUs).toBeGreaterThanOrEqual(downMs * 1_000);
      // Allow for the restart, one more inquiry and its reply.
      expect(doubtUs).toBeLessThanOrEqual(downMs * 1_000 + 200_000 + 15_000);
    }
  });

  it('bounds the time that other requests are blocked, for a coordinator crash at any event', () => {
    const AWAY_MS = 600;
    const text = (fault: string) =>
      oneOrder('', fault)
        .replace('clients: 1', 'clients: 2')
        .replace('script:', 'script:\n  - { at: 300ms, client: c2, do: read, key: merchant }');
    const { events } = runWithMonitor(text('')).result;
    const longest = { doubtUs: 0, blockedUs: 0 };
    let blockedRuns = 0;
    for (let event = 1; event <= events; event += 1) {
      const fault = `faults: [{ id: crash, when: { event: ${event} }, kind: power-loss, target: n1, for: ${AWAY_MS}ms, mayMiss: true }]`;
      const { result } = runWithMonitor(text(fault));
      expect(withVerdict(result, 'violated')).toEqual([]);
      longest.doubtUs = Math.max(longest.doubtUs, getMetric(result, 'in-doubt-max'));
      longest.blockedUs = Math.max(longest.blockedUs, getMetric(result, 'blocked-max'));
      if (getMetric(result, 'blocked-requests') > 0) blockedRuns += 1;
    }
    expect(longest.doubtUs).toBeGreaterThanOrEqual(AWAY_MS * 1_000);
    expect(longest.doubtUs).toBeLessThanOrEqual(AWAY_MS * 1_000 + 200_000 + 15_000);
    // The read starts 200 ms after the order.
    expect(longest.blockedUs).toBeGreaterThanOrEqual((AWAY_MS - 200) * 1_000);
    expect(longest.blockedUs).toBeLessThanOrEqual(longest.doubtUs);
    expect(blockedRuns).toBeGreaterThan(3);
  });

  it('is short with cooperative termination if one participant has the decision', () => {
    const text = (termination: string) =>
      oneOrder(
        `termination: ${termination}`,
        `faults:
  - { id: cut, at: 1ms, kind: messages, types: [Decision], from: n1, to: [n3, n4], drop: 100% }
  - { id: crash, when: { message: Decision, on: sent, nth: 1 }, kind: kill, target: n1, after: 6ms, for: 1500ms }`,
      );
    expect(runWithMonitor(text('wait')).monitor.metrics.doubt.maxUs).toBeGreaterThan(1_500_000);
    expect(runWithMonitor(text('cooperative')).monitor.metrics.doubt.maxUs).toBeLessThan(
      2 * 200_000 + 20_000,
    );
  });
});
