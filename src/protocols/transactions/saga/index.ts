import { bankWorkload } from '../common/bank-workload.ts';
import { meaningsOf } from '../../kit/config/config-table.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { bugs, classesFor } from './bugs.ts';
import { SagaClient } from './client.ts';
import { configTable, parseConfig, type SagaConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { figures, SagaMonitor } from './monitor.ts';
import { createNode } from './node.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** Sagas: local transactions one after the other, and compensations (Garcia-Molina & Salem 1987). */
export const saga: ProtocolDefinition<SagaConfig, SagaMonitor> = {
  name: 'saga',
  parseConfig,
  createMonitor: (servers, config, nameOf, report) =>
    new SagaMonitor(servers, config, nameOf, report),
  recovery,
  unfinished: (monitor) => monitor.unfinished(),
  figures: (monitor) => monitor.figures(),
  figureTable: figures,
  createServer: (context) => createNode(context, classesFor(context.bug)),
  createClient: ({ monitor, ...context }) =>
    new SagaClient({ monitor: monitor ?? null, ...context }),
  view,
  lane,
  invariants,
  bugs,
  ...bankWorkload,
  looks: ['read', 'audit'],
  messageTypes,
  marks: ['acting', 'compensating', 'ended', 'alert'],
  configKeys: meaningsOf(configTable),
  configTable,
  monitorMemory: { ignored: ['#config', '#messages'] },
};
