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
import { bankRows, clientRows } from '../../transactions/common/shared-rows.ts';
import type { ConfigContext } from '../../kit/protocol.ts';
import { refuseUnworkable } from './refusals.ts';

export const configTable = {
  mode: choice(
    ['half', 'outbox'],
    'How a message and the local transaction of A become one: half messages with check-back, or an outbox row and a relay.',
  ),
  producers: count(1, 'Services A, each with its own accounts.', [1, 4]),
  instances: count(0, 'Processes of A that share its database; 0: A is one process.', [0, 4]),
  relays: count(
    0,
    'With mode: outbox, processes that carry rows to the broker; 0: A does it itself.',
    [0, 4],
  ),
  replicas: count(0, 'Whether a replica copies the log of the broker (1) or not (0).', [0, 1]),
  groups: count(
    1,
    'Consumer groups, each a service with its own database; the first is B.',
    [1, 4],
  ),
  workers: count(0, 'Processes of B that share its database; 0: B is one process.', [0, 8]),
  queues: count(
    2,
    'Queues that the messages are spread over; those of one account of A are in one queue.',
    [1, 16],
  ),
  threads: count(4, 'Messages of one queue that a consumer carries out at the same time.', [1, 64]),
  ordered: flag(
    false,
    'Whether a queue is carried out one message after the other, and stands still when one fails.',
  ),
  replication: choice(
    ['async', 'sync'],
    'Whether the broker answers before its replica has the message, or after.',
  ),
  replicaTimeout: delay(
    '80ms',
    'With replication: sync, time after which the broker tells A that the replica does not answer.',
  ),
  alignTimeout: duration(
    '500ms',
    'With replication: async, how long a restarted broker waits for what its replica has.',
  ),
  opBatch: duration(
    '0s',
    'How long ends of half messages are collected to be written together; 0s writes each at once.',
  ),
  opBatchMax: count(16, 'Ends that are written without waiting for opBatch.', [1]),
  pullHold: delay('500ms', 'How long the broker holds a pull when there is nothing to read.'),
  pullTimeout: duration('1s', 'Silence of the broker after which a consumer pulls again.'),
  memberTimeout: duration(
    '2s',
    'Silence of a consumer after which its queues go to the others of its group.',
  ),
  flush: choice(['sync', 'async'], 'Whether the broker answers after the disk sync, or before.'),
  flushEvery: delay('500ms', 'With flush: async, how often the broker syncs its disk.'),
  ...bankRows,
  localTx: range(['10ms', '10ms'], 'How long the local transaction of A takes.'),
  receipts: flag(false, 'Whether B tells A what it has carried out.'),
  claimLease: duration('1s', 'How long a relay may keep the outbox rows that it has claimed.'),
  sendTimeout: delay('100ms', 'How long A waits for the broker to take a half message.'),
  sendRetries: count(2, 'Repetitions of a half message before A gives the transfer up.'),
  immunity: duration('300ms', 'Age up to which the broker does not check a half message.'),
  checkInterval: delay('500ms', 'How often the broker asks A about open half messages.'),
  checkMax: count(
    15,
    'Checks without an answer after which a half message is discarded, and an operator alarmed.',
    [1],
  ),
  lateCommit: choice(
    ['delivered', 'refused'],
    'What becomes of a commit that comes after a check has rolled its half message back; RocketMQ 4 delivers it.',
  ),
  retryTable: durations(
    ['50ms', '100ms', '200ms', '400ms', '800ms', '1s', '1s', '2s', '2s', '2s'],
    'Pause before each redelivery; after the last one the message is a dead letter, and an operator is alarmed.',
  ),
  onDead: choice(
    ['alarm', 'reverse'],
    'What follows when B refuses a message for good: an alarm only, or A takes the transfer back.',
  ),
  inboxRetention: duration(
    '60m',
    'How long B keeps the inbox rows by which it recognises a repeated message.',
  ),
  messageLifetime: duration(
    '60s',
    'Assumed: no message is delivered later than this after it was sent, whatever stands still; inboxRetention must cover it and all redeliveries.',
  ),
  relayEvery: delay('100ms', 'How often the outbox relay looks for unsent rows.'),
  ...clientRows,
};

/** Durations in µs of the node's monotonic clock. */
export type MessagingConfig = ConfigOf<typeof configTable>;

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(
  config: MessagingConfig,
  { serverCount }: ConfigContext,
): MessagingConfig {
  refuseUnworkable(config, serverCount);
  return config;
}
