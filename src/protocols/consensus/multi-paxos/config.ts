import { choice, count, duration } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import {
  electionTimeout,
  type ElectionTimeouts,
  refuseUselessTimeouts,
} from '../../kit/election-timeout.ts';
import { clientRows, refuseUselessClient } from '../key-value/index.ts';

export const configTable = {
  electionTimeout: electionTimeout(
    ['150ms', '300ms'],
    'Silence of the leader after which a server begins a ballot of its own, drawn from [min, max).',
  ),
  heartbeat: duration('50ms', 'Time between two heartbeats of the leader.'),
  reads: choice(
    ['quorum', 'log', 'leaderLocal'],
    'How reads are answered: after a majority has answered a heartbeat, through the log, or from the state of the leader at once, which may be stale.',
  ),
  window: count(
    1_024,
    'Slots that a leader may be ahead of the first undecided one; beyond them it refuses commands.',
    [1],
  ),
  slotsPerMessage: count(
    64,
    'Decided slots in one answer to a server that catches up, at most.',
    [1],
  ),
  ...clientRows,
};

/** Durations in µs. */
export interface PaxosConfig
  extends Omit<ConfigOf<typeof configTable>, 'electionTimeoutUs'>, ElectionTimeouts {
  /** Only the leader answers clients. */
  readonly followerReads: false;
}

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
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
  refuseUselessTimeouts(config);
  refuseUselessClient(config);
  return config;
}
