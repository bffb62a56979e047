import { describe, expect, it } from 'vitest';

import { threePhase } from '../../../../src/protocols/transactions/three-phase/index.ts';
import { crashSweep, getMetric, runWithMonitor, withVerdict } from '../../monitored-run.ts';

/** Returns a scenario with one order, the coordinator n1 and the resource managers n2 to n4. */
function oneOrder(faults: string): string {
  return `
name: one-order
title: one order
protocol: three-phase
topology: { servers: 4, clients: 1 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 20s
script:
  - { at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
${faults}`;
}

describe('three-phase commit with a fault at every event of one transaction', () => {
  it.each(['n1', 'n2'])('a short crash of %s violates no property', (node) => {
    const { runs, broken } = crashSweep(threePhase, oneOrder, node, 150);
    expect(broken).toEqual([]);
    expect(runs).toBeGreaterThan(60);
  });

  it.each(['n1', 'n4'])('a long crash of %s violates no property', (node) => {
    expect(crashSweep(threePhase, oneOrder, node, 2_500, 20).broken).toEqual([]);
  });

  it('participants wait only for the termination protocol, not for a crashed coordinator', () => {
    const { events } = runWithMonitor(threePhase, oneOrder('')).result;
    for (let event = 1; event <= events; event += 3) {
      const fault = `faults: [{ id: crash, when: { event: ${event} }, kind: power-loss, target: n1, for: 3s, mayMiss: true }]`;
      const { result } = runWithMonitor(threePhase, oneOrder(fault));
      expect(getMetric(result, 'in-doubt-max')).toBeLessThan(1_000_000);
    }
  });

  it('a partition violates agreement at some events but not at others', () => {
    const verdicts = Array.from({ length: 90 }, (_, index) => {
      const fault = `faults: [{ id: cut, when: { event: ${index + 1} }, kind: partition, groups: [[n1, n2, c1], [n3, n4]], for: 3s, mayMiss: true }]
properties: { agreement: violated, conservation: violated }`;
      return (
        withVerdict(runWithMonitor(threePhase, oneOrder(fault)).result, 'violated')[0] ?? 'holds'
      );
    });
    expect(verdicts).toContain('agreement');
    expect(verdicts).toContain('holds');
  });
});
