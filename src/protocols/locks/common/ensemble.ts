import { flag, period } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { electionTimeout } from '../../kit/election-timeout.ts';
import { ConfigError } from '../../kit/protocol.ts';

/** Without snapshots, every restart would apply the whole log again. */
export const ENTRIES_PER_SNAPSHOT = 1_000;

/** Config keys for a lock service that is replicated with Raft. */
export const ensembleRows = {
  electionTimeout: electionTimeout(
    ['500ms', '1s'],
    'Time without contact from the leader before a server starts an election, sampled from [min, max).',
  ),
  // Raft accepts shorter intervals, but they would flood the run with heartbeats.
  heartbeat: period('100ms', "Interval between the leader's heartbeats.", {
    explain: (ms) => `a heartbeat every ${ms} ms floods the run with heartbeats`,
  }),
  weakEnsemble: flag(
    false,
    'Allows an ensemble with fewer than three servers or an even number of servers.',
  ),
};

/** Returns the Raft `config:` section for these settings. */
export function createRaftSection({
  electionTimeoutUs: [minUs, maxUs],
  heartbeatUs,
}: ConfigOf<typeof ensembleRows>): Readonly<Record<string, unknown>> {
  return {
    electionTimeout: [`${minUs}us`, `${maxUs}us`],
    heartbeat: `${heartbeatUs}us`,
    sessions: false,
    checkQuorum: true,
    preVote: true,
    snapshotEvery: ENTRIES_PER_SNAPSHOT,
  };
}

/**
 * Rejects an ensemble that tolerates no failure or has an even size, unless `weakEnsemble` is set.
 * `replicas` excludes the last server of the topology, which is the protected resource.
 * @throws ConfigError
 */
export function validateEnsembleSize(service: string, replicas: number, declared: boolean): void {
  if (replicas < 1)
    throw new ConfigError(
      'weakEnsemble',
      `the topology has no ${service} server, because its last server is the protected resource`,
      'list three servers and the resource in the topology',
    );
  if (declared || (replicas >= 3 && replicas % 2 === 1)) return;
  const survives = Math.ceil(replicas / 2) - 1;
  throw new ConfigError(
    'weakEnsemble',
    replicas < 3
      ? `${replicas} ${service} server${replicas === 1 ? '' : 's'} (the last server is the protected resource) cannot tolerate a failure: a majority of ${replicas} is ${Math.floor(replicas / 2) + 1}`
      : `${replicas} ${service} servers tolerate the loss of ${survives}, the same as ${replicas - 1} servers: the extra server only adds one more that can fail`,
    'list three or five servers and the resource, or set weakEnsemble: true',
  );
}
