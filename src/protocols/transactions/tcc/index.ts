import { bankWorkload } from '../common/bank-workload.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { bugs } from './bugs.ts';
import { TccClient } from './client.ts';
import { configTable, resolveConfig, type TccConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { METRICS, TccMonitor } from './monitor.ts';
import { CORRECT, createServer } from './node.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** Try-Confirm-Cancel with a fence table (Pardon & Pautasso 2014; Seata, dtm). */
export const tcc: ProtocolDefinition<TccConfig, TccMonitor> = defineProtocol({
  name: 'tcc',
  config: { options: configTable, resolve: resolveConfig },
  monitor: {
    create: ({ servers, config, nameOf, report, nowUs }) =>
      new TccMonitor(servers, config, nameOf, report, nowUs),
  },
  nodes: {
    classes: CORRECT,
    createServer,
    createClient: (context) => new TccClient(context),
    messageTypes,
    marks: ['trying', 'decided', 'alert'],
  },
  workload: { ...bankWorkload, readOnlyOperations: ['read', 'audit'] },
  checks: { invariants },
  liveness: { recovery, listPending: (monitor) => monitor.unfinished() },
  metrics: { definitions: METRICS, measure: (monitor) => monitor.measure() },
  bugs: { planted: bugs },
  report: { view, createLaneReader: lane },
  search: { monitorState: { ignored: ['#config', 'messages', '#reserved'] } },
});
