// Overview: Sagas (Garcia-Molina & Salem 1987): a sequence of local transactions, with compensating
// transactions on failure. coordinator.ts orchestrates the steps and service.ts executes them
// idempotently. at-coordinator.ts adds Seata's AT mode, which uses undo images and global locks.

import { wait } from '../../kit/waits.ts';
import { excuseWith } from '../../kit/exemption.ts';
import { bankChecks, checkBankHistory } from '../common/bank-checks.ts';
import { BankClient } from '../common/bank-client.ts';
import { bankWorkload } from '../common/bank-workload.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type { EndedRun, InvariantViolation, ProtocolDefinition, Wait } from '../../kit/protocol.ts';
import { bugs, findObstacle } from './bugs.ts';
import { campaign } from './campaign.ts';
import { configTable, resolveConfig, type SagaConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { METRICS, SagaMonitor } from './monitor.ts';
import { CORRECT, createServer } from './node.ts';
import { lane, view } from './view.ts';
import { markTexts } from './mark-texts.ts';

/** Number of actions in a transfer or an order, each of which may need compensation. */
const STEPS = 3;

export const saga: ProtocolDefinition<SagaConfig, SagaMonitor> = defineProtocol({
  name: 'saga',
  config: { options: configTable, resolve: resolveConfig },
  monitor: { create: (context) => new SagaMonitor(context) },
  nodes: {
    classes: CORRECT,
    createServer,
    createClient: (context) => new BankClient(context, 'committed'),
    messageTypes,
    marks: ['acting', 'compensating', 'timed-out', 'empty-rollback', 'ended', 'alert'],
  },
  workload: { ...bankWorkload, readOnlyOperations: ['read', 'audit'] },
  checks: {
    ...bankChecks,
    consistency: () => [],
    invariants,
    listRisks: ({ globalLocks }) =>
      globalLocks
        ? []
        : [
            {
              settings: ['globalLocks'],
              reason:
                'another transaction may overwrite a row before its undo (globalLocks: false)',
              properties: ['undo-finds-its-image', 'every-saga-ends'],
              isTraced: true,
              isRare: true,
            },
          ],
    findExemption: excuseWith(),
    checkRun: (_monitor, run) => checkHistory(run),
  },
  liveness: { recovery, listPending: (monitor) => monitor.unfinished() },
  metrics: { definitions: METRICS, measure: (monitor) => monitor.measure() },
  bugs: { planted: bugs, findObstacle },
  report: { view, createLaneReader: lane, markTexts },
  search: { campaign, monitorState: { ignored: ['#config', '#messages'] } },
});

/** The client gets its response after the last action or compensation. */
function checkHistory({ history }: EndedRun): InvariantViolation[] {
  return checkBankHistory(history, ({ complete }) => complete);
}

/** A step may wait for one retry forward, and one backward. */
function recovery(config: SagaConfig): readonly Wait[] {
  const { globalLocks, lockRetryUs, lockRetries } = config;
  return [
    wait('retryMax', config.retryMaxUs, 2),
    wait('lockRetry', lockRetryUs, globalLocks ? STEPS * lockRetries : 0),
    wait('attemptTimeout', config.attemptTimeoutUs),
  ];
}
