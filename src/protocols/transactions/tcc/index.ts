// Overview: Try-Confirm-Cancel (TCC; Pardon & Pautasso 2014), with the fence of Seata and dtm.
// coordinator.ts reserves resources at every service (Try) and then confirms or cancels all
// reservations. service.ts runs each call as one local transaction on reservation-store.ts, whose
// fence table handles duplicates, empty rollbacks and late Try calls.

import { wait } from '../../kit/waits.ts';
import { bankChecks, checkBankHistory } from '../common/bank-checks.ts';
import { BankClient } from '../common/bank-client.ts';
import { bankWorkload } from '../common/bank-workload.ts';
import { createFeatureGoals } from '../common/feature-use.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type {
  DelayBound,
  EndedRun,
  InvariantViolation,
  ProtocolDefinition,
  Wait,
} from '../../kit/protocol.ts';
import { bugs } from './bugs.ts';
import { campaign, listRisks } from './campaign.ts';
import { configTable, resolveConfig, type TccConfig } from './config.ts';
import { GOALS } from './features.ts';
import { idleState } from './idle-state.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { METRICS, TccMonitor } from './monitor.ts';
import { CORRECT, createServer } from './node.ts';
import { SERVICE_MARKS } from './service.ts';
import { lane, view } from './view.ts';
import { markTexts } from './mark-texts.ts';

/** Probabilities below this value are ignored. */
const MIN_PROBABILITY = 1e-6;

export const tcc: ProtocolDefinition<TccConfig, TccMonitor> = defineProtocol({
  name: 'tcc',
  config: { options: configTable, resolve: resolveConfig },
  monitor: {
    create: (context) => new TccMonitor(context),
    observe: (monitor, run) => monitor.waits.observe(run),
    onEvent: (monitor) => {
      monitor.waits.endEvent();
    },
    onNodeChange: (monitor, node, change) => {
      if (change === 'crash') monitor.waits.interrupted(node);
    },
    onPhase: (monitor) => {
      monitor.features.isHealed = true;
    },
  },
  nodes: {
    classes: CORRECT,
    createServer,
    createClient: (context) => new BankClient(context, 'confirm'),
    messageTypes,
    marks: ['trying', 'decided', 'alert', ...SERVICE_MARKS],
  },
  workload: {
    ...bankWorkload,
    readOnlyOperations: ['read', 'audit'],
    createFinalWrite: (context) =>
      context.config.tryTimeoutUs < context.roundTripUs
        ? null
        : bankWorkload.createFinalWrite!(context),
  },
  checks: {
    ...bankChecks,
    consistency: () => [],
    invariants,
    listRisks,
    listDelayBounds,
    checkRun: (_monitor, run) => checkHistory(run),
  },
  liveness: {
    recovery,
    listPending: (monitor) => monitor.unfinished(),
    readsAfterPending: true,
    idleState,
  },
  metrics: { definitions: METRICS, measure: (monitor) => monitor.measure() },
  bugs: { planted: bugs },
  report: { view, createLaneReader: lane, markTexts },
  search: {
    campaign,
    goals: createFeatureGoals<keyof typeof GOALS, TccMonitor>(GOALS),
    monitorState: { ignored: ['features', 'waits', 'messages', '#reserved'] },
  },
});

function listDelayBounds({ messageLifetimeUs }: TccConfig): readonly DelayBound[] {
  const statement = 'A Try arrives while the fence row that would reject it still exists.';
  return [{ statement, setting: 'messageLifetime', maxUs: messageLifetimeUs, types: ['Try'] }];
}

/**
 * The client gets its response before the second phase. By then only the debits of a confirmed
 * transaction are final, and the credits of a cancelled one never appear.
 */
function checkHistory({ history, settledAfter = Infinity }: EndedRun): InvariantViolation[] {
  return checkBankHistory(history, ({ status, complete }, { delta }) => {
    if (status === 'ok' && delta < 0) return complete;
    if (status === 'fail' && delta > 0) return null;
    return complete < settledAfter ? settledAfter : Infinity;
  });
}

/**
 * Interrupted transactions are cancelled, and the second phase is retried until every service has
 * responded.
 */
function recovery(config: TccConfig): readonly Wait[] {
  const failures = statementFailures(config.statementErrorPercent);
  return [
    wait('tryTimeout', config.tryTimeoutUs),
    wait('retryMax', config.retryMaxUs, 1 + failures),
    wait('attemptTimeout', config.attemptTimeoutUs, 1 + failures),
  ];
}

/** Returns the longest run of random statement failures that has a non-negligible probability. */
function statementFailures(percent: number): number {
  let failures = 0;
  for (
    let probability = 1;
    percent > 0 && probability > MIN_PROBABILITY;
    probability *= percent / 100
  )
    failures += 1;
  return failures;
}
