// Overview: Percolator (Peng & Dabek 2010): client-coordinated two-phase commit with snapshot
// isolation. transaction.ts is the client's protocol, store.ts holds only locks and versions, and
// oracle.ts issues timestamps. A transaction commits atomically at its primary lock, which other
// clients consult to clean up after a crashed client.

import { countLeaseExpirations, wait } from '../../kit/waits.ts';
import { bankChecks } from '../common/bank-checks.ts';
import { bankWorkload } from '../common/bank-workload.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type { ProtocolDefinition, RecoveryContext, Wait } from '../../kit/protocol.ts';
import { bugs } from './bugs.ts';
import { campaign } from './campaign.ts';
import { PercolatorClient } from './client.ts';
import { configTable, resolveConfig, type PercolatorConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { METRICS, PercolatorMonitor } from './monitor.ts';
import { CORRECT, createServer } from './node.ts';
import { lane, view } from './view.ts';
import { markTexts } from './mark-texts.ts';

export const percolator: ProtocolDefinition<PercolatorConfig, PercolatorMonitor> = defineProtocol({
  name: 'percolator',
  config: { options: configTable, resolve: resolveConfig },
  monitor: { create: (context) => new PercolatorMonitor(context) },
  nodes: {
    classes: CORRECT,
    createServer,
    createClient: (context, classes) => new PercolatorClient(context, classes.transaction),
    messageTypes,
    marks: [
      'prewritten',
      'committed',
      'rolled-back',
      'rolled-forward',
      'prewrite-rejected',
      'restarted',
    ],
  },
  workload: { ...bankWorkload, readOnlyOperations: ['read', 'audit'] },
  // A transaction writes every row that it reads, or none, so snapshot isolation is serializable.
  checks: { ...bankChecks, invariants },
  liveness: { recovery, listPending: (monitor) => monitor.unfinished() },
  metrics: { definitions: METRICS, measure: (monitor) => monitor.measure() },
  bugs: { planted: bugs },
  report: { view, createLaneReader: lane, markTexts },
  search: {
    campaign,
    hasIndependentServers: () => true,
    monitorState: { ignored: ['#config', '#counts', '#locked', '#lockers'] },
  },
});

/**
 * A client may keep running until its operation times out. The stores then find and resolve its
 * abandoned locks.
 */
function recovery(config: PercolatorConfig, context: RecoveryContext): readonly Wait[] {
  const rounds = 1 + countLeaseExpirations(context, 2, config.attemptTimeoutUs);
  return [
    wait('operationTimeout', config.operationTimeoutUs),
    wait('ttl', config.ttlUs),
    wait('sweepEvery', config.sweepEveryUs, rounds),
    wait('attemptTimeout', config.attemptTimeoutUs, 2),
  ];
}
