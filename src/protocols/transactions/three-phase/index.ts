import { bankWorkload } from '../common/bank-workload.ts';
import { monitoring } from '../two-phase/index.ts';
import { meaningsOf } from '../../kit/config/config-table.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { bugs, classesFor } from './bugs.ts';
import { ThreePhaseClient } from './client.ts';
import { excuse } from './excuse.ts';
import { configTable, parseConfig, type ThreePhaseConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { ThreePhaseMonitor } from './monitor.ts';
import { createNode } from './node.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** Three-phase commit: it does not block when servers die, and disagrees when a partition only looks like death (Skeen 1981). */
export const threePhase: ProtocolDefinition<ThreePhaseConfig, ThreePhaseMonitor> = {
  name: 'three-phase',
  parseConfig,
  createMonitor: (servers, config, nameOf, report, nowUs) =>
    new ThreePhaseMonitor(servers, config, nameOf, report, nowUs),
  recovery,
  excuse: (_monitor, property, faults) => excuse(property, faults),
  ...monitoring,
  createServer: (context) => createNode(context, classesFor(context.bug)),
  createClient: (context) => new ThreePhaseClient(context),
  view,
  lane,
  invariants,
  bugs,
  ...bankWorkload,
  looks: ['read'],
  messageTypes,
  marks: [
    'voting',
    'prepared',
    'pre-committing',
    'pre-committed',
    'terminating',
    'decided',
    'alert',
  ],
  configKeys: meaningsOf(configTable),
  configTable,
};
