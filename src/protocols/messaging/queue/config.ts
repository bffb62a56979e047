import {
  choice,
  count,
  delay,
  duration,
  durations,
  flag,
  range,
} from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { bankOptions, clientOptions } from '../../transactions/common/shared-options.ts';
import type { ConfigContext } from '../../kit/protocol.ts';
import { validateConfig } from './validate-config.ts';

export const configTable = {
  mode: choice(
    ['half', 'outbox'],
    "Method that makes the message atomic with A's local transaction: half messages with check-back, or an outbox with a relay.",
  ),
  producers: count(1, 'Number of producing services (A), each with its own accounts.', [1, 4]),
  instances: count(
    0,
    "Number of stateless processes that share A's database; with 0, A is a single process.",
    [0, 4],
  ),
  relays: count(
    0,
    'With mode: outbox, the number of relay processes; with 0, A relays its own rows.',
    [0, 4],
  ),
  replicas: count(0, "Number of replicas of the broker's log, 0 or 1.", [0, 1]),
  groups: count(
    1,
    'Number of consumer groups, each a service with its own database; the first is B.',
    [1, 4],
  ),
  workers: count(
    0,
    "Number of stateless workers that share B's database; with 0, B is a single process.",
    [0, 8],
  ),
  queues: count(
    2,
    'Number of queues; all messages from one account of A go to the same queue.',
    [1, 16],
  ),
  threads: count(
    4,
    'Number of messages from one queue that a consumer processes concurrently.',
    [1, 64],
  ),
  ordered: flag(false, 'Whether each queue is processed in order and blocks when a message fails.'),
  replication: choice(
    ['async', 'sync'],
    'Whether the broker responds before or after its replica has the message.',
  ),
  replicaTimeout: delay(
    '80ms',
    'With replication: sync, the time after which the broker reports to A that the replica is unavailable.',
  ),
  alignTimeout: duration(
    '500ms',
    "With replication: async, the time that a restarted broker waits for its replica's log.",
  ),
  opBatch: duration(
    '0s',
    'Time for which outcomes of half messages are batched; 0s writes each one immediately.',
  ),
  opBatchMax: count(
    16,
    'Batch size at which outcomes are written without waiting for opBatch.',
    [1],
  ),
  pullHold: delay(
    '500ms',
    'Time for which the broker holds a long poll when there are no messages.',
  ),
  pullTimeout: duration('1s', 'Timeout after which a consumer pulls again.'),
  memberTimeout: duration(
    '2s',
    "Time without contact after which a consumer's queues are reassigned within its group.",
  ),
  flush: choice(['sync', 'async'], 'Whether the broker responds after or before the fsync.'),
  flushEvery: delay('500ms', "With flush: async, the interval between the broker's fsyncs."),
  ...bankOptions,
  localTx: range(['10ms', '10ms'], "Duration of A's local transaction."),
  receipts: flag(false, 'Whether B sends A a receipt for each processed message.'),
  claimLease: duration('1s', "Time for which a relay's claim on outbox rows is valid."),
  sendTimeout: delay('100ms', 'Timeout for the broker to accept a half message.'),
  sendRetries: count(2, 'Number of retries of a half message before A aborts the transfer.'),
  immunity: duration('300ms', 'Minimum age of a half message before the broker checks it.'),
  checkInterval: delay(
    '500ms',
    'Interval at which the broker checks unresolved half messages with A.',
  ),
  checkMax: count(
    15,
    'Number of inconclusive checks after which a half message is discarded and an alert is raised.',
    [1],
  ),
  lateCommit: choice(
    ['delivered', 'refused'],
    'Handling of a commit that arrives after a check has rolled its half message back; RocketMQ 4 delivers it.',
  ),
  retryTable: durations(
    ['50ms', '100ms', '200ms', '400ms', '800ms', '1s', '1s', '2s', '2s', '2s'],
    'Delay before each redelivery; after the last one, the message is dead-lettered and an alert is raised.',
  ),
  onDead: choice(
    ['alarm', 'reverse'],
    'Whether a message that B permanently rejects only raises an alert or makes A reverse the transfer.',
  ),
  inboxRetention: duration(
    '60m',
    'Time for which B keeps the inbox rows that deduplicate messages.',
  ),
  messageLifetime: duration(
    '60s',
    'Assumed maximum delivery delay of a message; inboxRetention must cover it plus all redeliveries.',
  ),
  relayEvery: delay('100ms', 'Interval at which the outbox relay polls for unsent rows.'),
  ...clientOptions,
};

/** The parsed configuration. Durations are µs on the node's monotonic clock. */
export type MessagingConfig = ConfigOf<typeof configTable>;

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(
  config: MessagingConfig,
  { serverCount }: ConfigContext,
): MessagingConfig {
  validateConfig(config, serverCount);
  return config;
}
