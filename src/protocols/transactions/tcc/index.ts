import { bankWorkload } from '../common/bank-workload.ts';
import { meaningsOf } from '../../kit/config/config-table.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { bugs, classesFor } from './bugs.ts';
import { TccClient } from './client.ts';
import { configTable, parseConfig, type TccConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { figures, TccMonitor } from './monitor.ts';
import { createNode } from './node.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** Try-Confirm-Cancel with a fence table (Pardon & Pautasso 2014; Seata, dtm). */
export const tcc: ProtocolDefinition<TccConfig, TccMonitor> = {
  name: 'tcc',
  parseConfig,
  createMonitor: (servers, config, nameOf, report, nowUs) =>
    new TccMonitor(servers, config, nameOf, report, nowUs),
  recovery,
  unfinished: (monitor) => monitor.unfinished(),
  figures: (monitor) => monitor.figures(),
  figureTable: figures,
  createServer: (context) => createNode(context, classesFor(context.bug)),
  createClient: ({ monitor, ...context }) =>
    new TccClient({ monitor: monitor ?? null, ...context }),
  view,
  lane,
  invariants,
  bugs,
  ...bankWorkload,
  looks: ['read', 'audit'],
  messageTypes,
  marks: ['trying', 'decided', 'alert'],
  configKeys: meaningsOf(configTable),
  configTable,
  monitorMemory: { ignored: ['#config', 'messages', '#reserved'] },
};
