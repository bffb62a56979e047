import { describe, expect, it } from 'vitest';

import { saga } from '../../../../src/protocols/transactions/saga/index.ts';
import { crashSweep } from '../../monitored-run.ts';

/**
 * Returns a scenario with one order across three services. `stock` decides whether it commits or is
 * compensated.
 */
function oneOrder(stock: number, faults: string): string {
  return `
name: one-order
title: one order
protocol: saga
topology: { servers: 4, clients: 1 }
config: { stock: ${stock} }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 2s
liveness: 20s
script:
  - { at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
${faults}`;
}

describe('a saga with a server crash at every event', () => {
  it.each([
    ['commits', 5],
    ['is compensated', 0],
  ])('violates no property when it %s', (_, stock) => {
    for (const node of ['n1', 'n2', 'n3', 'n4']) {
      const { runs, broken } = crashSweep(saga, (faults) => oneOrder(stock, faults), node, 150);
      expect(broken).toEqual([]);
      expect(runs).toBeGreaterThan(40);
    }
  });
});
