import { bankWorkload } from '../common/bank-workload.ts';
import { meaningsOf } from '../../kit/config/config-table.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { bugs, classesFor } from './bugs.ts';
import { PercolatorClient } from './client.ts';
import { configTable, parseConfig, type PercolatorConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { figures, PercolatorMonitor } from './monitor.ts';
import { createNode } from './node.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** Percolator: transactions that clients coordinate, with snapshot isolation, over stores that know locks and versions only. */
export const percolator: ProtocolDefinition<PercolatorConfig, PercolatorMonitor> = {
  name: 'percolator',
  parseConfig,
  hasIndependentServers: () => true,
  createMonitor: (servers, config, nameOf, report, nowUs) =>
    new PercolatorMonitor(servers, config, nameOf, report, nowUs),
  recovery,
  unfinished: (monitor) => monitor.unfinished(),
  figures: (monitor) => monitor.figures(),
  figureTable: figures,
  createServer: (context) => createNode(context, classesFor(context.bug)),
  createClient: (context) =>
    new PercolatorClient(context, classesFor(context.bug ?? null).transaction),
  view,
  lane,
  invariants,
  bugs,
  ...bankWorkload,
  looks: ['read', 'audit'],
  messageTypes,
  marks: ['prewritten', 'committed'],
  configKeys: meaningsOf(configTable),
  configTable,
  monitorMemory: { ignored: ['#config', '#counts', '#locked', '#lockers'] },
};
