import { describe, expect, it } from 'vitest';

import { commit } from '../../../../src/protocols/transactions/two-phase/index.ts';
import { matchMessage } from '../../../message.ts';
import { getConfigError } from '../../config-error.ts';
import { getMetric, withVerdict } from '../../monitored-run.ts';
import { runWithMonitor } from './harness.ts';

const shared = (faults: string) => `
name: shared
title: two coordinators over three managers
protocol: commit
topology: { servers: 5, clients: 4 }
config: { coordinators: 2, orphanSafety: 5ms, recoveryPeriod: 10ms, balance: 10000 }
network: { latency: [1ms, 10ms] }
disk: { sync: [1ms, 8ms], unsynced: prefix }
duration: 2s
liveness: 10s
workload: { mix: { transfer: 3, order: 1 }, keys: 4, think: [1ms, 20ms] }
${faults}`;

describe('two coordinators that share resource managers', () => {
  it('both commit, and neither recovery scan touches the branches of the other', () => {
    const { result, monitor } = runWithMonitor(shared(''));
    expect(withVerdict(result, 'violated')).toEqual([]);
    expect(getMetric(result, 'committed')).toBeGreaterThan(20);
    for (const node of [0, 1]) expect(monitor.logs.get(node)!.records).toBeGreaterThan(5);
  });

  it('violate no property when either is down for a while', () => {
    const fault =
      'faults: [{ id: away, at: 300ms, kind: power-loss, target: n2, for: 1s }, { id: late, at: 1500ms, kind: kill, target: n1, for: 100ms }]';
    for (const seed of ['1', '2', '3', '4', '5'])
      expect(withVerdict(runWithMonitor(shared(fault), seed).result, 'violated')).toEqual([]);
  });

  it('require at least one resource manager', () => {
    expect(getConfigError(() => commit.parseConfig({ coordinators: 3 }, 3))).toEqual(
      matchMessage('coordinators:', 3),
    );
  });
});
