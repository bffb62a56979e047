import { count, delay, duration } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';
import { bankRows, clientRows } from '../common/shared-rows.ts';

export const configTable = {
  ...bankRows,
  ttl: duration(
    '800ms',
    'Time to live of a primary lock: others may end the transaction of an older one.',
  ),
  sweepEvery: delay('500ms', 'How often a store looks for locks that were left behind.'),
  window: count(100, 'Timestamps that the oracle reserves with one synced write.', [1]),
  ...clientRows,
  attemptTimeout: delay('200ms', 'Time after which a client that has no answer asks again.'),
};

/** Durations in µs of the node's monotonic clock. */
export type PercolatorConfig = ConfigOf<typeof configTable>;

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(
  config: PercolatorConfig,
  { serverCount }: ConfigContext,
): PercolatorConfig {
  if (serverCount < 2)
    throw new ConfigError(
      'topology',
      'percolator without stores has nothing to keep',
      'name at least two servers: the timestamp oracle first, then the stores',
    );
  if (config.ttlUs <= config.attemptTimeoutUs)
    throw new ConfigError(
      'ttl',
      'ttl is not longer than attemptTimeout: one lost message would cost a client its transaction',
      `write more than ${config.attemptTimeoutUs / 1_000}ms`,
    );
  return config;
}
