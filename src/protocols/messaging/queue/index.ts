// Overview: Reliable messaging between two services. Service A makes its local transaction and its
// message atomic, either with RocketMQ's half messages and check-back (transaction-flow.ts) or with
// a transactional outbox (outbox.ts, relay.ts). The broker in `broker/` delivers at least once,
// with retries and dead letters, and service B deduplicates with an inbox (consumer.ts). The
// checkers in `monitor/` follow the logs of all nodes.

import { wait } from '../../kit/waits.ts';
import { excuseWith } from '../../kit/exemption.ts';
import {
  createFinalPayment,
  validateTwoLedgerValue,
} from '../../transactions/common/bank-workload.ts';
import type { RandomStream } from '../../../sim/index.ts';
import { generateBankValue } from '../../transactions/common/bank.ts';
import { defineProtocol } from '../../kit/define-protocol.ts';
import type { DelayBound, ProtocolDefinition, Wait } from '../../kit/protocol.ts';
import { bugs } from './bugs.ts';
import { campaign } from './campaign.ts';
import { MessagingClient } from './client.ts';
import { configTable, resolveConfig, type MessagingConfig } from './config.ts';
import { CLOSED_ACCOUNT } from './consumer.ts';
import { historyChecks } from './history-checks.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { METRICS, MessagingMonitor } from './monitor/monitor.ts';
import { CORRECT, createServer } from './node.ts';
import { lane, view } from './view.ts';
import { markTexts } from './mark-texts.ts';

/** @public Higher layers reach this through the loader in catalogue.ts. */
export { assignRoles } from './roles.ts';

/** Generates operation values. 5% of the transfers go to an account that B rejects. */
function generateValue(
  f: string,
  key: string,
  keys: readonly string[],
  stream: RandomStream,
): unknown {
  if (f !== 'transfer') return generateBankValue(f, key, keys, stream);
  const to = stream.chance(50_000) ? CLOSED_ACCOUNT : stream.pick([key, ...keys]);
  return { to, amount: 1 + stream.below(5) };
}

/** Reliable messaging with half messages or an outbox, plus an inbox, retries and dead letters. */
export const messaging: ProtocolDefinition<MessagingConfig, MessagingMonitor> = defineProtocol({
  name: 'messaging',
  config: { options: configTable, resolve: resolveConfig },
  monitor: { create: (context) => new MessagingMonitor(context) },
  nodes: {
    classes: CORRECT,
    createServer,
    createClient: (context) => new MessagingClient(context),
    messageTypes,
    marks: [
      'half-stored',
      'local',
      'committed',
      'half-committed',
      'half-rolled-back',
      'credited',
      'duplicate-ignored',
      'processing-failed',
      'reversed',
      'restarted',
      'alert',
    ],
  },
  workload: {
    operations: ['transfer', 'order', 'audit', 'read'],
    readOnlyOperations: ['read', 'audit'],
    generateValue,
    createFinalWrite: createFinalPayment,
    validateValue: validateTwoLedgerValue,
  },
  checks: {
    model: null,
    invariants,
    listDelayBounds,
    listRisks: ({ flush }) =>
      flush === 'sync'
        ? []
        : [
            {
              settings: ['flush'],
              reason: 'the broker may lose a message before its fsync (flush: async)',
              properties: ['no-loss'],
              isTraced: true,
            },
          ],
    findExemption: excuseWith(),
    ...historyChecks,
  },
  liveness: {
    recovery,
    listPending: (monitor) => monitor.unfinished(),
    countBacklog: (monitor) => monitor.countBacklog(),
  },
  metrics: { definitions: METRICS, measure: (monitor) => monitor.measure() },
  bugs: { planted: bugs },
  report: { view, createLaneReader: lane, markTexts },
  search: {
    campaign,
    monitorState: {
      ignored: ['#config', '#messages', '#cachedViolations', '#context', '#appendedUs', 'causes'],
    },
  },
});

/** A late message of any of these types can deliver a message to B once more. */
function listDelayBounds({ messageLifetimeUs }: MessagingConfig): readonly DelayBound[] {
  const statement = 'A duplicate reaches B while its inbox row still exists.';
  const types = ['Transfer', 'SendHalf', 'EndTx', 'PullReply', 'Apply', 'SendBack'];
  return [{ statement, setting: 'messageLifetime', maxUs: messageLifetimeUs, types }];
}

/**
 * Recovery waits for the check-back of unresolved half messages, for rebalancing, and for a
 * rejected message to pass through the whole retry table.
 */
function recovery(config: MessagingConfig): readonly Wait[] {
  const { mode, retryTableUs, replicas } = config;
  const pausesUs = retryTableUs.reduce((sum, pauseUs) => sum + pauseUs, 0);
  const half = mode === 'half';
  return [
    wait('localTx', config.localTxUs[1], 2),
    wait('sendTimeout', config.sendTimeoutUs, config.sendRetries + 1),
    wait('immunity', half ? config.immunityUs : 0),
    wait('checkInterval', half ? config.checkIntervalUs : 0, 2),
    wait('claimLease', half ? 0 : config.claimLeaseUs),
    wait('relayEvery', config.relayEveryUs, 2),
    wait('opBatch', config.opBatchUs, 2),
    wait('flushEvery', config.flush === 'async' ? config.flushEveryUs : 0, 2),
    wait('replicaTimeout', replicas > 0 ? config.replicaTimeoutUs : 0, 2),
    wait('alignTimeout', replicas > 0 ? config.alignTimeoutUs : 0, 2),
    wait('memberTimeout', config.memberTimeoutUs),
    wait('pullTimeout', config.pullTimeoutUs, 2),
    wait('retryTable', pausesUs),
    wait('attemptTimeout', config.attemptTimeoutUs),
  ];
}
