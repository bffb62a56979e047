import { choice, count, duration } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import {
  electionTimeout,
  type ElectionTimeouts,
  validateElectionTimeouts,
} from '../../kit/election-timeout.ts';
import { clientOptions, validateClientConfig } from '../key-value/index.ts';

export const configTable = {
  electionTimeout: electionTimeout(
    ['150ms', '300ms'],
    'Time without a message from the leader before a server starts a ballot, random in [min, max).',
  ),
  heartbeat: duration('50ms', 'Interval between leader heartbeats.'),
  reads: choice(
    ['quorum', 'log', 'leaderLocal'],
    'How reads are served: after a majority acknowledges a heartbeat, through the log, or from the local state of the leader (possibly stale).',
  ),
  window: count(
    1_024,
    'Maximum number of slots in flight beyond the last executed one; the leader rejects further commands.',
    [1],
  ),
  slotsPerMessage: count(64, 'Maximum number of chosen slots in one catch-up message.', [1]),
  ...clientOptions,
};

/** Resolved configuration. Durations are in microseconds. */
export interface PaxosConfig
  extends Omit<ConfigOf<typeof configTable>, 'electionTimeoutUs'>, ElectionTimeouts {
  /** Always false, because only the leader serves clients. */
  readonly followerReads: false;
}

/**
 * Validates the constraints between keys and returns the resolved configuration.
 * @throws ConfigError if the timeouts or client settings are inconsistent.
 */
export function resolveConfig({
  electionTimeoutUs,
  ...section
}: ConfigOf<typeof configTable>): PaxosConfig {
  const [electionTimeoutMinUs, electionTimeoutMaxUs] = electionTimeoutUs;
  const config = {
    ...section,
    electionTimeoutMinUs,
    electionTimeoutMaxUs,
    followerReads: false,
  } as const;
  validateElectionTimeouts(config);
  validateClientConfig(config);
  return config;
}
