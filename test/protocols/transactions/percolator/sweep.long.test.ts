import { describe, expect, it } from 'vitest';

import { percolator } from '../../../../src/protocols/transactions/percolator/index.ts';
import { crashSweep } from '../../monitored-run.ts';

/**
 * Returns a scenario with one order across four rows, followed by an audit that encounters any
 * leftover locks.
 */
function oneOrder(faults: string): string {
  return `
name: one-order
title: one order
protocol: percolator
topology: { servers: [n1, n2, n3], clients: 2 }
config: { ttl: 300ms }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 2s
liveness: 20s
script:
  - { at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
  - { at: 300ms, client: c2, do: audit, key: x, value: [x, merchant] }
${faults}`;
}

describe('a Percolator order with a crash at one of its events', () => {
  it.each(['n1', 'n2', 'n3', 'c1'])(
    'crash of %s: the order is atomic and no lock remains',
    (node) => {
      const { runs, broken } = crashSweep(percolator, oneOrder, node, 150, 15);
      expect(broken).toEqual([]);
      expect(runs).toBeGreaterThan(20);
    },
  );
});
