import {
  configTable as commitTable,
  twoPhaseOnlyKeys,
  validateCommitConfig,
} from '../two-phase/index.ts';
import { count, delay } from '../../kit/config/config-rows.ts';
import { readRows, withoutKeys, type ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';

const groupOptions = {
  faults: count(
    1,
    'Number of tolerated failures F; the first 2F+1 servers form the commit group.',
    [0, 2],
  ),
  takeoverTimeout: delay(
    '50ms',
    'Time before a member takes over an in-doubt transaction, multiplied by its index in the commit group.',
    {
      why: 'takeoverTimeout must be positive; otherwise members take over at the same time and preempt each other forever',
    },
  ),
};

export const configTable = {
  ...groupOptions,
  ...withoutKeys(commitTable, twoPhaseOnlyKeys),
};

const allOptions = { ...groupOptions, ...commitTable };

/**
 * The two-phase commit configuration plus the commit group. Durations are in microseconds of the
 * node's monotonic clock.
 */
export type PaxosConfig = ConfigOf<typeof allOptions>;

/** Returns the number of servers in the commit group. */
export function groupSize({ faults }: Pick<PaxosConfig, 'faults'>): number {
  return 2 * faults + 1;
}

/**
 * Validates the constraints between keys and returns the resolved configuration.
 * @throws ConfigError if there is no resource manager or the keys contradict each other.
 */
export function resolveConfig(
  _values: unknown,
  { input, serverCount }: ConfigContext,
): PaxosConfig {
  // Parse again to include the two-phase commit keys that are fixed at their defaults here.
  const config = { ...readRows(allOptions, input, serverCount), recoveryPeriodUs: 0 };
  const members = groupSize(config);
  if (serverCount <= members)
    throw new ConfigError(
      'topology',
      `the commit group needs ${members} servers, so ${serverCount} servers leave no resource manager`,
      `use at least ${members + 1} servers, or lower faults`,
    );
  validateCommitConfig(config);
  return config;
}
