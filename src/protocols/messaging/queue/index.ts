import { twoBooksMisfit } from '../../kit/operation-values.ts';
import type { RandomStream } from '../../../sim/engine/random.ts';
import { bankValueFor } from '../../transactions/common/bank.ts';
import { meaningsOf } from '../../kit/config/config-table.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { bugs, classesFor } from './bugs.ts';
import { MessagingClient } from './client.ts';
import { configTable, parseConfig, type MessagingConfig } from './config.ts';
import { CLOSED_ACCOUNT } from './consumer.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { figures, MessagingMonitor } from './monitor/monitor.ts';
import { createNode } from './node.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** Now and then a transfer goes to an account that B refuses. */
function valueFor(f: string, key: string, keys: readonly string[], stream: RandomStream): unknown {
  if (f !== 'transfer') return bankValueFor(f, key, keys, stream);
  const to = stream.chance(50_000) ? CLOSED_ACCOUNT : stream.pick([key, ...keys]);
  return { to, amount: 1 + stream.below(5) };
}

/** Reliable messages: RocketMQ's half messages with check-back, or an outbox; inbox, retry table, dead letters. */
export const messaging: ProtocolDefinition<MessagingConfig, MessagingMonitor> = {
  name: 'messaging',
  parseConfig,
  createMonitor: (servers, config, nameOf, report, nowUs) =>
    new MessagingMonitor(servers, config, nameOf, report, nowUs),
  recovery,
  unfinished: (monitor) => monitor.unfinished(),
  figures: (monitor) => monitor.figures(),
  figureTable: figures,
  createServer: (context) => createNode(context, classesFor(context.bug)),
  createClient: ({ monitor, ...context }) =>
    new MessagingClient({ monitor: monitor ?? null, ...context }),
  view,
  lane,
  invariants,
  bugs,
  model: null,
  operations: ['transfer', 'order', 'audit', 'read'],
  unfitValue: twoBooksMisfit,
  looks: ['read', 'audit'],
  valueFor,
  messageTypes,
  marks: ['local', 'committed', 'alert'],
  configKeys: meaningsOf(configTable),
  configTable,
  campaign: {
    variants: [
      [{ queues: 1 }, { queues: 2 }, { queues: 5 }],
      [{ threads: 1 }, { threads: 4 }],
      [{ opBatch: '0s' }, { opBatch: '60ms' }],
    ],
    focuses: [],
    stallUs: ({ pullTimeoutUs, memberTimeoutUs }: MessagingConfig) =>
      pullTimeoutUs + memberTimeoutUs,
  },
  monitorMemory: { ignored: ['#config', '#messages', '#complaint'] },
};
