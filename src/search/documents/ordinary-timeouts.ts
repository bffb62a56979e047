// A scripted scenario has very long timeouts, and fires its timers itself.

import { writeDuration, type FaultEntry, type Scenario } from '../../scenario/index.ts';

interface Timeouts {
  readonly electionTimeoutMinUs?: number;
  readonly electionTimeoutMaxUs?: number;
  readonly stickyLeader?: boolean;
}

const MIN_SCRIPTED_US = 10_000_000;
/** The defaults of Raft and Multi-Paxos. */
const ELECTION_US = 300_000;
const HEARTBEAT_US = 50_000;

/** Returns the faults that give such a scenario ordinary timeouts, without a start time. */
export function listTimerLimits({ config }: Scenario): FaultEntry[] {
  const {
    electionTimeoutMinUs: minUs = 0,
    electionTimeoutMaxUs: maxUs = 0,
    stickyLeader,
  } = config as Timeouts;
  if (maxUs < MIN_SCRIPTED_US) return [];
  // Leases and sticky leaders rely on the configured minimum.
  const election = stickyLeader === true ? 2 * minUs : ELECTION_US;
  return Object.entries({ election, heartbeat: HEARTBEAT_US }).map(([timer, limitUs]) => ({
    id: `ordinary-${timer}`,
    kind: 'limit-timer',
    target: 'servers',
    timer,
    atMost: writeDuration(limitUs),
    mayMiss: true,
  }));
}
