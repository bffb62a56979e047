import { commit } from '../../../../src/protocols/transactions/two-phase/index.ts';
import type { CommitMonitor } from '../../../../src/protocols/transactions/two-phase/monitor.ts';
import { runWithMonitor as watchRun, type MonitoredRun } from '../../monitored-run.ts';

/** Runs a two-phase commit scenario once and returns its result and monitor. */
export function runWithMonitor(text: string, seed = '1'): MonitoredRun<CommitMonitor> {
  return watchRun(commit, text, seed);
}

/**
 * Returns a scenario with one order across four rows, the coordinator n1 and the resource managers
 * n2 to n4.
 */
export function oneOrder(config: string, extra = ''): string {
  return `
name: one-order
title: one order
protocol: commit
topology: { servers: 4, clients: 1 }
config: { recoveryPeriod: 0s${config === '' ? '' : `, ${config}`} }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 2s
liveness: 20s
script:
  - { at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
${extra}`;
}
