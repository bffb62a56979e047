// Overview: Paxos Commit (Gray & Lamport 2006), a non-blocking two-phase commit in which F+1 of
// 2F+1 acceptors store each decision. member.ts extends the coordinator in ../two-phase with the
// acceptor and leader roles. participant.ts sends its vote to the acceptors as a Paxos proposal.

import type { NodeId } from '../../../sim/index.ts';
import { wait } from '../../kit/waits.ts';
import { bankChecks } from '../common/bank-checks.ts';
import { bankWorkload } from '../common/bank-workload.ts';
import { CommitClient, decisionWaits, METRICS, search } from '../two-phase/index.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type {
  ClientContext,
  ProtocolDefinition,
  RecoveryContext,
  Wait,
} from '../../kit/protocol.ts';
import { bugs } from './bugs.ts';
import { campaign } from './campaign.ts';
import { configTable, groupSize, resolveConfig, type PaxosConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { PaxosMonitor } from './monitor.ts';
import { CORRECT, createServer } from './node.ts';
import { lane, view } from './view.ts';
import { markTexts } from './mark-texts.ts';

/** Bank client for Paxos Commit, where the rows are on the servers that follow the commit group. */
class PaxosClient extends CommitClient {
  readonly #groupSize: number;

  constructor(context: ClientContext<PaxosConfig, PaxosMonitor>) {
    super(context);
    this.#groupSize = groupSize(context.config);
  }

  protected override managers(): readonly NodeId[] {
    return this.context.servers.slice(this.#groupSize);
  }
}

export const paxosCommit: ProtocolDefinition<PaxosConfig, PaxosMonitor> = defineProtocol({
  name: 'paxos-commit',
  config: { options: configTable, resolve: resolveConfig },
  monitor: {
    create: (context) => new PaxosMonitor(context),
    onNodeChange: (monitor, node, change) => {
      if (change === 'crash') monitor.crashed(node);
    },
  },
  nodes: {
    classes: CORRECT,
    createServer,
    createClient: (context) => new PaxosClient(context),
    messageTypes,
    marks: ['voting', 'prepared', 'takeover', 'decided', 'resolved', 'blocked', 'alert'],
  },
  workload: { ...bankWorkload, readOnlyOperations: ['read'] },
  checks: {
    ...bankChecks,
    invariants,
    hasTestedAbort: (monitor) => monitor.hasTestedAbort(),
    listSkipped: (_config, monitor) => monitor.listUnchecked(),
  },
  liveness: { recovery, listPending: (monitor) => monitor.unfinished() },
  metrics: { definitions: METRICS, measure: (monitor) => monitor.measure() },
  bugs: { planted: bugs },
  report: { view, createLaneReader: lane, markTexts },
  search: { ...search, campaign },
});

/**
 * A prepared resource manager inquires at the group, whose members take over the transaction in
 * turn.
 */
function recovery(config: PaxosConfig, context: RecoveryContext): readonly Wait[] {
  return [
    ...decisionWaits(config, context),
    wait('inquiryTimeout', config.inquiryTimeoutUs, 2),
    wait('takeoverTimeout', config.takeoverTimeoutUs, 2 * groupSize(config)),
  ];
}
