// Overview: Best-effort notification, as in payment callbacks. Service A (source.ts) commits a fact
// and publishes it to a notifier (notifier.ts, or claiming-notifier.ts with a shared database.ts).
// The notifier calls service B (receiver.ts) on a backoff schedule and raises an alert if it gives
// up. B applies each version once and can reconcile with A.

import type { Risk } from '../../kit/definition/checks.ts';
import { wait } from '../../kit/waits.ts';
import { excuseWith } from '../../kit/exemption.ts';
import { validateTwoLedgerValue } from '../../transactions/common/bank-workload.ts';
import { generateBankValue } from '../../transactions/common/bank.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type { ProtocolDefinition, Wait } from '../../kit/protocol.ts';
import { bugs } from './bugs.ts';
import { campaign } from './campaign.ts';
import { NotificationClient } from './client.ts';
import { configTable, resolveConfig, type NotificationConfig } from './config.ts';
import { historyChecks } from './history-checks.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { METRICS, NotificationMonitor } from './monitor.ts';
import { CORRECT, createServer } from './node.ts';
import { lane, view } from './view.ts';
import { markTexts } from './mark-texts.ts';

/** @public Higher layers reach this through the loader in catalogue.ts. */
export { assignRoles } from './roles.ts';

/** Best-effort notification with scheduled retries, alerts and reconciliation. */
export const notification: ProtocolDefinition<NotificationConfig, NotificationMonitor> =
  defineProtocol({
    name: 'notification',
    config: { options: configTable, resolve: resolveConfig },
    monitor: { create: (context) => new NotificationMonitor(context) },
    nodes: {
      classes: CORRECT,
      createServer,
      createClient: (context) => new NotificationClient(context),
      messageTypes,
      marks: [
        'committed',
        'claimed',
        'restarted',
        'applied',
        'duplicate-ignored',
        'outdated-ignored',
        'alert',
      ],
    },
    workload: {
      operations: ['change', 'transfer', 'order', 'audit', 'read'],
      readOnlyOperations: ['read', 'audit'],
      generateValue: (f, key, keys, stream) =>
        f === 'change' || f === 'read' ? null : generateBankValue(f, key, keys, stream),
      createFinalWrite: ({ generate }) => generate(['change']),
      validateValue: validateTwoLedgerValue,
    },
    checks: {
      model: null,
      invariants,
      // Unless the links are lossy, only a fault loses a fact.
      listRisks,
      findExemption: excuseWith((_monitor, _property, { violation }, isUnreliable, faults) => {
        const { exemption = null } = violation ?? {};
        const isLossy = isUnreliable && faults.includes('messages');
        return isLossy || (exemption?.faults ?? []).length > 0 ? exemption : null;
      }),
      ...historyChecks,
    },
    liveness: { recovery, listPending: (monitor) => monitor.unfinished() },
    metrics: { definitions: METRICS, measure: (monitor) => monitor.measure() },
    bugs: { planted: bugs },
    report: { view, createLaneReader: lane, markTexts },
    search: {
      campaign,
      monitorState: { ignored: ['#config', '#messages', '#window', '#createdUs'] },
    },
  });

/** A notification may need its whole schedule before B acknowledges it or an alert is raised. */
function recovery(config: NotificationConfig): readonly Wait[] {
  const { scheduleUs, jitter, clockDrift } = config;
  const calls = scheduleUs.length;
  const pausesUs = scheduleUs.reduce((sum, pauseUs) => sum + pauseUs, 0);
  const shared = config.storage === 'shared';
  return [
    wait('schedule', Math.ceil(pausesUs * (1 + jitter) * (1 + clockDrift))),
    wait('callTimeout', config.callTimeoutUs, calls + 1),
    wait('pollEvery', config.pollEveryUs, calls + 1),
    wait('claimLease', shared ? config.claimLeaseUs : 0, 2),
    wait('republish', config.republishUs, 2),
    wait('reconcileEvery', config.reconcileEveryUs, 2),
    wait('attemptTimeout', config.attemptTimeoutUs),
  ];
}

function listRisks({ publish, storage, reconcileEveryUs }: NotificationConfig): Risk[] {
  const losses = [
    ...(publish === 'afterCommit' ? [['publish', publish] as const] : []),
    ...(storage === 'memory' ? [['storage', storage] as const] : []),
  ];
  return (reconcileEveryUs > 0 ? [] : losses).map(([setting, value]) => ({
    settings: [setting],
    reason: `a notification may be lost before it is stored (${setting}: ${value})`,
    properties: ['converges'],
    isTraced: true,
  }));
}
