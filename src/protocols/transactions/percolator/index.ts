import { bankWorkload } from '../common/bank-workload.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { bugs } from './bugs.ts';
import { PercolatorClient } from './client.ts';
import { configTable, resolveConfig, type PercolatorConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { METRICS, PercolatorMonitor } from './monitor.ts';
import { CORRECT, createServer } from './node.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** Percolator: transactions that clients coordinate, with snapshot isolation, over stores that know locks and versions only. */
export const percolator: ProtocolDefinition<PercolatorConfig, PercolatorMonitor> = defineProtocol({
  name: 'percolator',
  config: { options: configTable, resolve: resolveConfig },
  monitor: {
    create: ({ servers, config, nameOf, report, nowUs }) =>
      new PercolatorMonitor(servers, config, nameOf, report, nowUs),
  },
  nodes: {
    classes: CORRECT,
    createServer,
    createClient: (context, classes) => new PercolatorClient(context, classes.transaction),
    messageTypes,
    marks: ['prewritten', 'committed'],
  },
  workload: { ...bankWorkload, readOnlyOperations: ['read', 'audit'] },
  checks: { invariants },
  liveness: { recovery, listPending: (monitor) => monitor.unfinished() },
  metrics: { definitions: METRICS, measure: (monitor) => monitor.measure() },
  bugs: { planted: bugs },
  report: { view, createLaneReader: lane },
  search: {
    hasIndependentServers: () => true,
    monitorState: { ignored: ['#config', '#counts', '#locked', '#lockers'] },
  },
});
