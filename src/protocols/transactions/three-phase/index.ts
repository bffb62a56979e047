// Overview: Three-phase commit (Skeen 1981), built on the classes in ../two-phase. coordinator.ts
// adds the pre-commit phase, and participant.ts runs the termination protocol (termination.ts) when
// the coordinator times out. The protocol does not block on crashes, but it can violate agreement
// when a partition looks like a crash.

import { wait } from '../../kit/waits.ts';
import { excuseWith } from '../../kit/exemption.ts';
import { bankChecks } from '../common/bank-checks.ts';
import { bankWorkload } from '../common/bank-workload.ts';
import { CommitClient, decisionWaits, METRICS, search } from '../two-phase/index.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type { ProtocolDefinition, RecoveryContext, Wait } from '../../kit/protocol.ts';
import { bugs } from './bugs.ts';
import { campaign } from './campaign.ts';
import { invariants } from './invariants.ts';
import { configTable, resolveConfig, type ThreePhaseConfig } from './config.ts';
import { messageTypes } from './messages.ts';
import { ThreePhaseMonitor } from './monitor.ts';
import { CORRECT, createServer } from './node.ts';
import { lane, view } from './view.ts';
import { markTexts } from './mark-texts.ts';

export const threePhase: ProtocolDefinition<ThreePhaseConfig, ThreePhaseMonitor> = defineProtocol({
  name: 'three-phase',
  config: { options: configTable, resolve: resolveConfig },
  monitor: {
    create: (context) => new ThreePhaseMonitor(context),
    onNodeChange: (monitor, node, change) => {
      if (change === 'crash') monitor.crashed(node);
      else if (change === 'pause') monitor.suspicions.paused(node);
      else if (change === 'resume') monitor.suspicions.resumed(node);
    },
  },
  nodes: {
    classes: CORRECT,
    createServer(context, classes) {
      context.monitor?.suspicions.started(context.env.id);
      return createServer(context, classes);
    },
    createClient: (context) => new CommitClient(context),
    messageTypes,
    marks: [
      'voting',
      'prepared',
      'pre-committing',
      'pre-committed',
      'terminating',
      'decided',
      'resolved',
      'blocked',
      'alert',
    ],
  },
  workload: { ...bankWorkload, readOnlyOperations: ['read'] },
  checks: {
    ...bankChecks,
    invariants,
    listRisks: () => [
      {
        settings: [],
        reason: 'three-phase commit takes a slow server for a crashed one',
        properties: ['agreement', 'conservation', 'isolation', 'linearizable', 'sequential'],
        isTraced: true,
      },
    ],
    findExemption: excuseWith((monitor, property, evidence, isUnreliable) =>
      property === 'agreement'
        ? monitor.explainDisagreement(isUnreliable)
        : monitor.explainDamage(evidence),
    ),
    hasTestedAbort: (monitor) => monitor.hasTestedAbort(),
    listSkipped: (_config, monitor) => monitor.listUnchecked(),
  },
  liveness: { recovery, listPending: (monitor) => monitor.unfinished() },
  metrics: { definitions: METRICS, measure: (monitor) => monitor.measure() },
  bugs: { planted: bugs },
  report: { view, createLaneReader: lane, markTexts },
  search: {
    ...search,
    campaign,
    monitorState: {
      ignored: [...search.monitorState!.ignored, 'suspicions', '#ending', '#decidedUs'],
    },
  },
});

/** Without the coordinator, the participants take turns running the termination protocol. */
function recovery(config: ThreePhaseConfig, context: RecoveryContext): readonly Wait[] {
  return [
    ...decisionWaits(config, context),
    wait('terminationTimeout', config.terminationTimeoutUs, 2),
    wait('pollTimeout', config.pollTimeoutUs, 2 * context.servers),
  ];
}
