// Overview: Two-phase commit (2PC) over XA resource managers, with presumed abort and presumed
// commit (Gray 1978; R*: Mohan, Lindsay & Obermarck 1986). coordinator.ts and decisions.ts are the
// transaction manager; participant.ts, branches.ts and resource-manager.ts are the resource
// manager. monitor.ts checks the atomic commitment properties against ghost state. Three-phase
// commit and Paxos Commit extend these classes.

import { expandSystem } from '../../kit/config/system-presets.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import { excuseWith } from '../../kit/exemption.ts';
import { noNeedlessWait } from '../../kit/needless-waits.ts';
import type {
  ProtocolDefinition,
  ProtocolSearch,
  RecoveryContext,
  Wait,
} from '../../kit/protocol.ts';
import { countFinalReads, wait } from '../../kit/waits.ts';
import { bankChecks } from '../common/bank-checks.ts';
import { bankModel } from '../common/bank-model.ts';
import { bankWorkload, createFinalTransfer } from '../common/bank-workload.ts';
import { createFeatureGoals } from '../common/feature-use.ts';
import { bugs } from './bugs.ts';
import { campaign, listRisks } from './campaign.ts';
import { type CommitConfig, configTable, getLockWaitUs, resolveConfig } from './config.ts';
import { METRICS } from './cost-meter.ts';
import { GOALS } from './features.ts';
import { idleState } from './idle-state.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { CommitMonitor } from './monitor.ts';
import { CORRECT, createServer } from './node.ts';
import { SYSTEMS } from './systems.ts';
import { lane, view } from './view.ts';
import { markTexts } from './mark-texts.ts';

/**
 * State-search settings, shared with three-phase commit and Paxos Commit, which extend the monitor.
 */
export const search: ProtocolSearch = {
  monitorState: {
    ignored: [
      'metrics',
      'order',
      'features',
      'waits',
      'config',
      '#config',
      '#context',
      '#damagedUs',
    ],
  },
};

export const commit: ProtocolDefinition<CommitConfig, CommitMonitor> = defineProtocol({
  name: 'commit',
  config: {
    options: configTable,
    expand: (input, servers) => expandSystem(configTable, SYSTEMS, input, servers),
    resolve: resolveConfig,
  },
  monitor: {
    create: (context) => new CommitMonitor(context),
    observe: (monitor, run) => monitor.waits.observe(run),
    onEvent: (monitor) => {
      monitor.waits.endEvent();
    },
    onPhase: (monitor) => {
      monitor.features.isHealed = true;
    },
    onNodeChange: (monitor, node, change) => {
      if (change !== 'crash') return;
      monitor.crashed(node);
      monitor.waits.interrupted(node);
    },
  },
  nodes: {
    classes: CORRECT,
    createServer,
    createClient: (context, classes) => new classes.client(context),
    messageTypes,
    marks: ['voting', 'prepared', 'decided', 'resolved', 'blocked', 'alert'],
  },
  workload: { ...bankWorkload, readOnlyOperations: ['read'] },
  checks: {
    ...bankChecks,
    // A heuristic decision may apply only one side of a transfer, and a plain read may see only one.
    consistency: ({ heuristic, reads }) =>
      heuristic === 'none' && reads === 'locking' ? ['linearizable'] : [],
    defaultLevel: 'linearizable',
    listRisks,
    invariants: [...invariants, noNeedlessWait],
    witness: (monitor) => monitor.order.toWitness(),
    findExemption: excuseWith((monitor, _property, evidence) => monitor.explainDamage(evidence)),
    hasTestedAbort: (monitor) => monitor.hasTestedAbort(),
    listSkipped: (_config, monitor) => monitor.listUnchecked(),
  },
  liveness: { recovery, listPending: (monitor) => monitor.unfinished(), idleState },
  metrics: { definitions: METRICS, measure: (monitor) => monitor.measure() },
  bugs: { planted: bugs },
  report: { view, createLaneReader: lane, markTexts },
  search: {
    ...search,
    campaign,
    goals: createFeatureGoals<keyof typeof GOALS, CommitMonitor>(GOALS),
  },
});

/** Exports that three-phase commit and Paxos Commit build on. */
export { CommitClient } from './client.ts';
export {
  configTable,
  twoPhaseOnlyKeys,
  validateManagerCount,
  validateCommitConfig,
  type CommitConfig,
} from './config.ts';
export { Coordinator } from './coordinator.ts';
export { METRICS } from './cost-meter.ts';
export type { Ghost } from './ghost.ts';
export { invariants } from './invariants.ts';
export { messageTypes } from './messages.ts';
export type { Decision, Inquiry, Prepare, Vote } from './messages.ts';
export { CommitMonitor } from './monitor.ts';
export type { CommitObserver } from './observer.ts';
export { Participant } from './participant.ts';
export type { AcceptorRecord, CoordinatorRecord, ParticipantRecord } from './records.ts';
export { ballotKey } from './records.ts';
export { isDecided, getOutcome, type Transaction } from './transaction.ts';
export type { Outcome } from './xa.ts';
export { COORDINATOR, PARTICIPANT } from './view.ts';

/**
 * Interrupted work is rolled back, and each decision reaches every resource manager by retry,
 * inquiry or recovery scan.
 */
function recovery(config: CommitConfig, context: RecoveryContext): readonly Wait[] {
  // A scan's first decision may find the branch still on its own connection.
  const scans = config.preparedOwner === 'connection' ? 2 : 1;
  return [
    ...decisionWaits(config, context),
    wait('inquiryTimeout', config.inquiryTimeoutUs, 2),
    wait('recoveryPeriod', config.recoveryPeriodUs, scans),
    wait('orphanSafety', config.recoveryPeriodUs === 0 ? 0 : config.orphanSafetyUs, scans),
    wait('heuristicTimeout', config.heuristic === 'none' ? 0 : config.heuristicTimeoutUs),
  ];
}

/** Returns the waits that three-phase commit and Paxos Commit share with two-phase commit. */
export function decisionWaits(config: CommitConfig, context: RecoveryContext): readonly Wait[] {
  return [
    wait('txTimeout', config.txTimeoutUs),
    wait('voteTimeout', config.voteTimeoutUs),
    wait('lockTimeout', getLockWaitUs(config), countFinalReads(context)),
    wait('decisionRetryMax', config.decisionRetryMaxUs),
    wait('groupCommit', config.groupCommitUs, 2),
    wait('attemptTimeout', config.attemptTimeoutUs, 2),
  ];
}

/** @public Higher layers reach this through the loader in catalogue.ts. */
export { bankModel, bankWorkload, createFinalTransfer };
