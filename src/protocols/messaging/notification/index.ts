import { twoBooksMisfit } from '../../kit/operation-values.ts';
import { bankValueFor } from '../../transactions/common/bank.ts';
import { meaningsOf } from '../../kit/config/config-table.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { bugs, classesFor } from './bugs.ts';
import { NotificationClient } from './client.ts';
import { configTable, parseConfig, type NotificationConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { figures, NotificationMonitor } from './monitor.ts';
import { createNode } from './node.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** Best-effort notification: a schedule of calls, a record of giving up, reconciliation. */
export const notification: ProtocolDefinition<NotificationConfig, NotificationMonitor> = {
  name: 'notification',
  parseConfig,
  createMonitor: (servers, config, nameOf, report, nowUs) =>
    new NotificationMonitor(servers, config, nameOf, report, nowUs),
  recovery,
  unfinished: (monitor) => monitor.unfinished(),
  figures: (monitor) => monitor.figures(),
  figureTable: figures,
  createServer: (context) => createNode(context, classesFor(context.bug)),
  createClient: ({ monitor, ...context }) =>
    new NotificationClient({ monitor: monitor ?? null, ...context }),
  view,
  lane,
  invariants,
  bugs,
  model: null,
  operations: ['change', 'transfer', 'order', 'audit', 'read'],
  unfitValue: twoBooksMisfit,
  looks: ['read', 'audit'],
  valueFor: (f, key, keys, stream) =>
    f === 'change' || f === 'read' ? null : bankValueFor(f, key, keys, stream),
  messageTypes,
  marks: ['committed', 'claimed', 'alert'],
  configKeys: meaningsOf(configTable),
  configTable,
  campaign: {
    variants: [
      [{}, { schedule: ['0s', '50ms', '100ms'] }],
      [{}, {}, { reconcileEvery: '500ms' }],
      [{}, { jitter: 0.5 }],
    ],
    focuses: [],
  },
  monitorMemory: { ignored: ['#config', '#messages', '#window'] },
};
