import { count, delay, duration } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';
import { refuseUnworkableServices, serviceRows } from '../common/service-config.ts';
import { bankRows, clientRows } from '../common/shared-rows.ts';

export const configTable = {
  ...bankRows,
  tryTimeout: delay(
    '200ms',
    'How long the coordinator waits for all Try answers before it cancels.',
  ),
  ...serviceRows,
  fenceRetention: duration(
    '60m',
    'How long a service keeps the fence row of a branch that has ended: it refuses a Try that comes late.',
  ),
  messageLifetime: duration(
    '60s',
    'Assumed: no message is delivered later than this after it was sent.',
  ),
  statementErrorPercent: count(
    0,
    'Share of local transactions that fail with a database error, in percent: they are rolled back, and the request is not answered.',
    [0, 99],
  ),
  ...clientRows,
};

/** Durations in µs of the node's monotonic clock. */
export type TccConfig = ConfigOf<typeof configTable>;

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(config: TccConfig, { serverCount }: ConfigContext): TccConfig {
  refuseUnworkableServices(config, serverCount);
  if (config.fenceRetentionUs <= config.messageLifetimeUs + config.tryTimeoutUs)
    throw new ConfigError(
      'fenceRetention',
      'a Try may arrive when the row that refuses it is gone: fenceRetention is not longer than messageLifetime and tryTimeout together',
      `write more than ${(config.messageLifetimeUs + config.tryTimeoutUs) / 1_000}ms, or state a shorter messageLifetime`,
    );
  return config;
}
