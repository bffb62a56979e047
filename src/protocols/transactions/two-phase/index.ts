import type { NodeId } from '../../../sim/engine/env.ts';
import type { NodeChange } from '../../../sim/engine/ports.ts';
import { meaningsOf } from '../../kit/config/config-table.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { bankWorkload } from '../common/bank-workload.ts';
import { bugs, classesFor } from './bugs.ts';
import { type CommitConfig, configTable, parseConfig } from './config.ts';
import { figures } from './cost-meter.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { CommitMonitor } from './monitor.ts';
import { createNode } from './node.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** What the world asks the monitor of every commit protocol. */
export const monitoring = {
  unfinished: (monitor: CommitMonitor) => monitor.unfinished(),
  figures: (monitor: CommitMonitor) => monitor.figures(),
  unasked: (_config: unknown, monitor: CommitMonitor) => monitor.unasked(),
  onNodeChange: (monitor: CommitMonitor, node: NodeId, change: NodeChange) => {
    if (change === 'crash') monitor.crashed(node);
  },
  figureTable: figures,
  monitorMemory: { ignored: ['metrics', 'config', '#config'] },
};

/** Two-phase commit with presumptions over XA resource managers (Gray 1978; R*: Mohan, Lindsay & Obermarck 1986). */
export const commit: ProtocolDefinition<CommitConfig, CommitMonitor> = {
  name: 'commit',
  parseConfig,
  createMonitor: (servers, config, nameOf, report, nowUs) =>
    new CommitMonitor(servers, config, nameOf, report, nowUs),
  recovery,
  ...monitoring,
  createServer: (context) => createNode(context, classesFor(context.bug)),
  createClient: (context) => new (classesFor(context.bug ?? null).client)(context),
  view,
  lane,
  invariants,
  bugs,
  ...bankWorkload,
  looks: ['read'],
  messageTypes,
  marks: ['voting', 'prepared', 'decided', 'alert'],
  configKeys: meaningsOf(configTable),
  configTable,
};

/** What three-phase commit and Paxos Commit, the neighbours, stand on. */
export { CommitClient } from './client.ts';
export {
  configTable,
  onlyHere,
  refuseNoManagers,
  refuseUnworkable,
  type CommitConfig,
} from './config.ts';
export { Coordinator } from './coordinator.ts';
export type { Ghost } from './ghost.ts';
export { invariants } from './invariants.ts';
export { messageTypes } from './messages.ts';
export type { Decision, Inquiry, Prepare, Vote } from './messages.ts';
export { CommitMonitor } from './monitor.ts';
export type { CommitObserver } from './observer.ts';
export { Participant } from './participant.ts';
export { decisionWaits } from './recovery.ts';
export type { AcceptorRecord, CoordinatorRecord, ParticipantRecord } from './records.ts';
export { subjectOf } from './records.ts';
export type { Branch } from './resource-manager.ts';
export { isDecided, outcomeOf, type Transaction } from './transaction.ts';
export type { Outcome } from './xa.ts';
export { COORDINATOR, PARTICIPANT } from './view.ts';
