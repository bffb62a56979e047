import {
  choice,
  count,
  delay,
  flag,
  computedDefault,
  orKeyword,
} from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';
import { validateServiceConfig, retryOptions } from '../common/service-config.ts';
import { bankOptions, clientOptions } from '../common/shared-options.ts';

export const configTable = {
  ...bankOptions,
  undo: choice(
    ['compensation', 'image'],
    'How a step is undone: by a compensating transaction, or by restoring before images (Seata AT mode).',
  ),
  globalLocks: flag(
    computedDefault('true with undo: image', ({ config }) => config['undo'] === 'image'),
    'Whether changed rows stay locked until the whole transaction ends; requires undo: image.',
  ),
  lockRetry: delay('20ms', 'Delay before a step retries a locked row.'),
  lockRetries: count(10, 'Number of lock retries after which the transaction is rolled back.'),
  fee: count(
    0,
    'Fee that the payer pays to the merchant in a separate statement; requires undo: image.',
  ),
  timeout: orKeyword(
    'never',
    null,
    delay(
      '500ms',
      'Global timeout, after which an unfinished saga is rolled back; with undo: compensation, only until its debits have succeeded.',
    ),
  ),
  ...retryOptions,
  ...clientOptions,
};

/** Resolved configuration. Durations are in microseconds of the node's monotonic clock. */
export type SagaConfig = ConfigOf<typeof configTable>;

/**
 * Validates the constraints between keys and returns the resolved configuration.
 * @throws ConfigError if the keys contradict each other or the topology.
 */
export function resolveConfig(config: SagaConfig, { serverCount }: ConfigContext): SagaConfig {
  for (const [key, set] of [
    ['globalLocks', config.globalLocks],
    ['fee', config.fee > 0],
  ] as const)
    if (set && config.undo === 'compensation')
      throw new ConfigError(
        key,
        `${key} applies only to AT mode (undo: image)`,
        `set undo: image, or remove ${key}`,
      );
  validateServiceConfig(config, serverCount);
  return config;
}
