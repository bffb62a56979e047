import { choice, count, delay, flag, workedOut } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';
import { refuseUnworkableServices, serviceRows } from '../common/service-config.ts';
import { bankRows, clientRows } from '../common/shared-rows.ts';

export const configTable = {
  ...bankRows,
  undo: choice(
    ['compensation', 'image'],
    'How a step is undone: by a compensating transaction, or by writing back what its rows were before it (the AT mode of Seata).',
  ),
  globalLocks: flag(
    workedOut('true with undo: image', ({ config }) => config['undo'] === 'image'),
    'Whether the rows that a step changed stay locked until the whole transaction has ended; only with undo: image.',
  ),
  lockRetry: delay('20ms', 'Pause before a step asks again for a row that is locked.'),
  lockRetries: count(
    10,
    'Refused requests for a locked row after which the transaction is undone.',
  ),
  fee: count(
    0,
    'What a payer pays to the merchant besides the price, by a statement of its own; only with undo: image.',
  ),
  ...serviceRows,
  ...clientRows,
};

/** Durations in µs of the node's monotonic clock. */
export type SagaConfig = ConfigOf<typeof configTable>;

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(config: SagaConfig, { serverCount }: ConfigContext): SagaConfig {
  for (const [key, set] of [
    ['globalLocks', config.globalLocks],
    ['fee', config.fee > 0],
  ] as const)
    if (set && config.undo === 'compensation')
      throw new ConfigError(
        key,
        `${key} belongs to transactions that are taken back by images`,
        `write undo: image, or leave ${key} out`,
      );
  refuseUnworkableServices(config, serverCount);
  return config;
}
