import { configTable as commitTable, onlyHere, refuseUnworkable } from '../two-phase/index.ts';
import { count, delay } from '../../kit/config/config-rows.ts';
import { readRows, withoutKeys, type ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';

const ownRows = {
  faults: count(
    1,
    'F: the first 2F+1 servers are the commit group, and any F of them may fail.',
    [0, 2],
  ),
  takeoverTimeout: delay(
    '50ms',
    'How long a member of the commit group waits before it takes over a transaction that it was asked about: the i-th member i times as long.',
    {
      why: 'takeoverTimeout is over before it begins: members that take over at once outbid each other for ever',
    },
  ),
};

export const configTable = {
  ...ownRows,
  ...withoutKeys(commitTable, onlyHere),
};

const allRows = { ...ownRows, ...commitTable };

/** As in two-phase commit, with the commit group. Durations in µs of the node's monotonic clock. */
export type PaxosConfig = ConfigOf<typeof allRows>;

/** How many servers the commit group has. */
export function groupSize({ faults }: Pick<PaxosConfig, 'faults'>): number {
  return 2 * faults + 1;
}

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(
  _values: unknown,
  { input, serverCount }: ConfigContext,
): PaxosConfig {
  // Read again with the keys of two-phase commit that are fixed at their defaults here.
  const config = { ...readRows(allRows, input, serverCount), recoveryPeriodUs: 0 };
  const members = groupSize(config);
  if (serverCount <= members)
    throw new ConfigError(
      'topology',
      `${serverCount} servers are a commit group of ${members} without resource managers`,
      `give the topology at least ${members + 1} servers, or lower faults`,
    );
  refuseUnworkable(config);
  return config;
}
