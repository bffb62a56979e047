import { describe, expect, it } from 'vitest';

import type { CommitMonitor } from '../../../../src/protocols/transactions/two-phase/monitor.ts';
import type { MonitoredRun } from '../../monitored-run.ts';
import { oneOrder, runWithMonitor } from './harness.ts';

const KILLED_BEFORE_VOTE = `
faults:
  - { id: k, when: { message: Prepare, to: n3, on: sent }, kind: kill, target: n3, for: 1ms }`;

/**
 * Returns a transaction's cost: log records and forced writes of the coordinator and of one
 * yes-voter, and messages.
 */
function cost({ monitor }: MonitoredRun<CommitMonitor>): Record<string, unknown> {
  const log = (node: number) => [monitor.logs.get(node)!.records, monitor.logs.get(node)!.forces];
  const { messages } = monitor.metrics;
  const count = (type: string) => messages.get(type) ?? 0;
  return {
    coordinator: log(0),
    voter: log(1),
    messages: [count('Prepare'), count('Vote'), count('Decision'), count('Ack')],
  };
}

// The costs for updating branches in Lampson & Lomet 1993 and Mohan, Lindsay & Obermarck 1986. They
// are derived from the protocol rules and were not checked against the papers' tables.
describe('the fault-free cost of a commit with three updating resource managers', () => {
  it.each([
    ['nothing', [2, 1], [2, 2], [3, 3, 3, 3]],
    ['abort', [2, 1], [2, 2], [3, 3, 3, 3]],
    ['commit', [2, 2], [2, 1], [3, 3, 3, 0]],
  ])(
    'presumed %s: coordinator %j, manager %j (records, forced)',
    (presume, coordinator, voter, messages) => {
      expect(cost(runWithMonitor(oneOrder(`presume: ${presume}`)))).toEqual({
        coordinator,
        voter,
        messages,
      });
    },
  );
});

describe('the cost of an abort for a yes-voter when another participant votes no', () => {
  it.each([
    ['nothing', [2, 1], [2, 2], [3, 3, 2, 2]],
    ['abort', [0, 0], [2, 1], [3, 3, 2, 0]],
    ['commit', [2, 1], [2, 2], [3, 3, 2, 2]],
  ])(
    'presumed %s: coordinator %j, manager %j (records, forced)',
    (presume, coordinator, voter, messages) => {
      expect(cost(runWithMonitor(oneOrder(`presume: ${presume}`, KILLED_BEFORE_VOTE)))).toEqual({
        coordinator,
        voter,
        messages,
      });
    },
  );
});

describe('optimizations', () => {
  it('a read-only transaction forces nothing and has no second phase', () => {
    const text = oneOrder('').replace(
      'do: order, key: x, value: { price: 7 }',
      'do: audit, key: x, value: [x, y, z]',
    );
    const { monitor, result } = runWithMonitor(text);
    expect(result.operations.get('audit')?.ok).toBe(1);
    expect([0, 1, 2, 3].map((node) => monitor.logs.get(node)!.forces)).toEqual([0, 0, 0, 0]);
    expect(monitor.metrics.messages.get('Decision')).toBeUndefined();
  });

  it('a transaction with one resource manager commits in one phase with one forced write', () => {
    const text = oneOrder('').replace(
      'do: order, key: x, value: { price: 7 }',
      'do: transfer, key: x, value: { to: u, amount: 1 }',
    );
    const { monitor } = runWithMonitor(text);
    expect(monitor.metrics.messages.get('Prepare')).toBeUndefined();
    expect([0, 1, 2, 3].map((node) => monitor.logs.get(node)!.forces)).toEqual([0, 1, 0, 0]);
  });
});
