import {
  configTable as commitTable,
  onlyHere,
  refuseNoManagers,
  refuseUnworkable,
} from '../two-phase/index.ts';
import { delay } from '../../kit/config/config-rows.ts';
import { readRows, withoutKeys, type ConfigOf } from '../../kit/config/config-table.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';

const ownRows = {
  terminationTimeout: delay(
    '800ms',
    'Silence after which a participant holds the coordinator for dead, and ends the transaction with the other participants.',
  ),
  pollTimeout: delay(
    '50ms',
    'Time after which a participant that does not answer another one is held for dead.',
  ),
};

/** Nobody asks for a decision that does not come: the participants come to one themselves. */
export const configTable = {
  ...ownRows,
  ...withoutKeys(commitTable, [...onlyHere, 'inquiryTimeout']),
};

const allRows = { ...ownRows, ...commitTable };

/** As in two-phase commit, with a third phase. Durations in µs of the node's monotonic clock. */
export type ThreePhaseConfig = ConfigOf<typeof allRows>;

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(
  _values: unknown,
  { input, serverCount }: ConfigContext,
): ThreePhaseConfig {
  // Read again with the keys of two-phase commit that are fixed at their defaults here.
  const config = {
    ...readRows(allRows, input, serverCount),
    presume: 'nothing',
    recoveryPeriodUs: 0,
  } as const;
  refuseUnworkable(config);
  refuseNoManagers(serverCount);
  const { terminationTimeoutUs, voteTimeoutUs, pollTimeoutUs } = config;
  if (terminationTimeoutUs <= voteTimeoutUs + 2 * pollTimeoutUs)
    throw new ConfigError(
      'terminationTimeout',
      'a participant holds the coordinator for dead while that still waits for votes: terminationTimeout is not longer than voteTimeout and two pollTimeouts',
      `write more than ${(voteTimeoutUs + 2 * pollTimeoutUs) / 1_000}ms, or lower voteTimeout`,
    );
  return config;
}
