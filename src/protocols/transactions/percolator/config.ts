import { count, delay, duration } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';
import { bankOptions, clientOptions } from '../common/shared-options.ts';

export const configTable = {
  ...bankOptions,
  ttl: duration(
    '800ms',
    'Time to live of a primary lock, after which other clients may roll back its transaction.',
  ),
  sweepEvery: delay('500ms', 'Interval at which a store scans for abandoned locks.'),
  window: count(100, 'Number of timestamps that the oracle reserves with one fsync.', [1]),
  ...clientOptions,
  attemptTimeout: delay('200ms', 'Time that a client waits for a response before it retries.'),
};

/** Resolved configuration. Durations are in microseconds of the node's monotonic clock. */
export type PercolatorConfig = ConfigOf<typeof configTable>;

/**
 * Validates the constraints between keys and returns the resolved configuration.
 * @throws ConfigError if there is no store or `ttl` is too short.
 */
export function resolveConfig(
  config: PercolatorConfig,
  { serverCount }: ConfigContext,
): PercolatorConfig {
  if (serverCount < 2)
    throw new ConfigError(
      'topology',
      'percolator needs at least one store',
      'use at least two servers: the first is the timestamp oracle, and the others are stores',
    );
  if (config.ttlUs <= config.attemptTimeoutUs)
    throw new ConfigError(
      'ttl',
      'ttl is not longer than attemptTimeout, so one lost message would abort a transaction',
      `set it to more than ${config.attemptTimeoutUs / 1_000}ms`,
    );
  return config;
}
