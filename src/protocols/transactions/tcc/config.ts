import { count, delay, duration } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';
import { validateServiceConfig, retryOptions } from '../common/service-config.ts';
import { bankOptions, clientOptions } from '../common/shared-options.ts';

export const configTable = {
  ...bankOptions,
  tryTimeout: delay(
    '200ms',
    'Time that the coordinator waits for all Try responses before it cancels.',
  ),
  ...retryOptions,
  fenceRetention: duration(
    '60m',
    'Time for which a service keeps the fence row of a completed branch, which rejects a late Try.',
  ),
  messageLifetime: duration('60s', 'Assumed maximum delay of a message.'),
  statementErrorPercent: count(
    0,
    'Percentage of local transactions that fail with a database error and get no response.',
    [0, 99],
  ),
  ...clientOptions,
};

/** Resolved configuration. Durations are in microseconds of the node's monotonic clock. */
export type TccConfig = ConfigOf<typeof configTable>;

/**
 * Validates the constraints between keys and returns the resolved configuration.
 * @throws ConfigError if there is no service or `fenceRetention` is too short.
 */
export function resolveConfig(config: TccConfig, { serverCount }: ConfigContext): TccConfig {
  validateServiceConfig(config, serverCount);
  if (config.fenceRetentionUs <= config.messageLifetimeUs + config.tryTimeoutUs)
    throw new ConfigError(
      'fenceRetention',
      'fenceRetention is not longer than messageLifetime plus tryTimeout, so a late Try could arrive after its fence row is deleted',
      `set it to more than ${(config.messageLifetimeUs + config.tryTimeoutUs) / 1_000}ms, or lower messageLifetime`,
    );
  return config;
}
