import { choice, count, delay, duration, durations, share } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { bankRows, clientRows } from '../../transactions/common/shared-rows.ts';
import type { ConfigContext } from '../../kit/protocol.ts';
import { refuseUnworkable } from './refusals.ts';

export const configTable = {
  publish: choice(
    ['outbox', 'afterCommit'],
    'How A hands a message to the notifiers: it repeats an outbox row until one has it, or sends once after its commit.',
  ),
  storage: choice(
    ['db', 'memory', 'shared'],
    'Where a notifier keeps what it has to tell: on its own disk, in memory, or in a database that all notifiers share and that has a server of its own.',
  ),
  notifiers: count(1, 'Notifiers; more than one need storage: shared.', [1, 3]),
  receivers: count(1, 'Services B; each is told of its own keys.', [1, 4]),
  ...bankRows,
  schedule: durations(
    ['0s', '100ms', '200ms', '400ms', '800ms', '1s', '2s'],
    'Pause before each call of B; after the last call the notification has failed, and an operator is alarmed.',
  ),
  jitter: share(0.1, 'By which share of itself a pause may be shorter or longer.'),
  clockDrift: share(
    0.1,
    'By which share clocks may run fast or slow: a notifier goes by its claim for so much less than claimLease.',
  ),
  callTimeout: delay(
    '200ms',
    'How long a notifier waits for an answer of B or of the database, and after the last call before it gives up.',
  ),
  claimLease: delay(
    '1s',
    'With storage: shared, how long a row belongs to the notifier that claimed it, by the clock of the database.',
  ),
  pollEvery: delay('20ms', 'How often a notifier looks for due rows.'),
  republish: delay('100ms', 'How often A repeats an outbox row that no notifier has taken.'),
  reconcileEvery: duration('0s', 'How often B compares its state with that of A; 0s never.'),
  ...clientRows,
  operationTimeout: delay('4s', clientRows.operationTimeout.sentence),
};

/** Durations in µs of the node's monotonic clock; shares of 1. */
export type NotificationConfig = ConfigOf<typeof configTable>;

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(
  config: NotificationConfig,
  { serverCount }: ConfigContext,
): NotificationConfig {
  refuseUnworkable(config, serverCount);
  return config;
}
