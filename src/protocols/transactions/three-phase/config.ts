import {
  configTable as commitTable,
  twoPhaseOnlyKeys,
  validateManagerCount,
  validateCommitConfig,
} from '../two-phase/index.ts';
import { delay } from '../../kit/config/config-rows.ts';
import { readRows, withoutKeys, type ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';

const terminationOptions = {
  terminationTimeout: delay(
    '800ms',
    'Time after which a participant presumes that the coordinator has crashed and runs the termination protocol.',
  ),
  pollTimeout: delay(
    '50ms',
    'Time after which the termination protocol presumes that an unresponsive participant has crashed.',
  ),
};

/** `inquiryTimeout` is omitted, because participants reach a missing decision themselves. */
export const configTable = {
  ...terminationOptions,
  ...withoutKeys(commitTable, [...twoPhaseOnlyKeys, 'inquiryTimeout']),
};

const allOptions = { ...terminationOptions, ...commitTable };

/**
 * The two-phase commit configuration plus the termination timeouts. Durations are in microseconds
 * of the node's monotonic clock.
 */
export type ThreePhaseConfig = ConfigOf<typeof allOptions>;

/**
 * Validates the constraints between keys and returns the resolved configuration.
 * @throws ConfigError if there is no resource manager or the timeouts are inconsistent.
 */
export function resolveConfig(
  _values: unknown,
  { input, serverCount }: ConfigContext,
): ThreePhaseConfig {
  // Parse again to include the two-phase commit keys that are fixed at their defaults here.
  const config = {
    ...readRows(allOptions, input, serverCount),
    presume: 'nothing',
    recoveryPeriodUs: 0,
  } as const;
  validateCommitConfig(config);
  validateManagerCount(serverCount);
  const { terminationTimeoutUs, voteTimeoutUs, pollTimeoutUs } = config;
  if (terminationTimeoutUs <= voteTimeoutUs + 2 * pollTimeoutUs)
    throw new ConfigError(
      'terminationTimeout',
      'terminationTimeout is not longer than voteTimeout plus twice pollTimeout, so a participant could presume a crash while the coordinator still waits for votes',
      `set it to more than ${(voteTimeoutUs + 2 * pollTimeoutUs) / 1_000}ms, or lower voteTimeout`,
    );
  return config;
}
