import { flag, period } from '../../kit/config/config-rows.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import { electionTimeout } from '../../kit/election-timeout.ts';
import { ConfigError } from '../../kit/protocol.ts';

/** Of a lock service on a replication core. */
export const ensembleRows = {
  electionTimeout: electionTimeout(
    ['500ms', '1s'],
    'Silence of the leader after which a server stands for election, drawn from [min, max).',
  ),
  // The core would take shorter ones, and a run would do nothing but beat.
  heartbeat: period('100ms', 'Time between two heartbeats of the leader.', {
    because: (ms) => `a heartbeat every ${ms} ms fills the run with heartbeats`,
  }),
  weakEnsemble: flag(
    false,
    'Allows an ensemble of fewer than three servers, or of an even number.',
  ),
};

/** What the `config:` section of the core says under these. */
export function coreSection({
  electionTimeoutUs: [minUs, maxUs],
  heartbeatUs,
}: ConfigOf<typeof ensembleRows>): Readonly<Record<string, unknown>> {
  return {
    electionTimeout: [`${minUs}us`, `${maxUs}us`],
    heartbeat: `${heartbeatUs}us`,
    sessions: false,
    checkQuorum: true,
    preVote: true,
  };
}

/**
 * An ensemble that cannot lose a server, or has one for nothing, must be declared (`weakEnsemble`). The last server of the
 * topology is the protected resource, and not among the `replicas`.
 * @throws ConfigError with the reason and the fix.
 */
export function refuseWeakEnsemble(service: string, replicas: number, declared: boolean): void {
  if (replicas < 1)
    throw new ConfigError(
      'weakEnsemble',
      `the last server is the protected resource; there is no ${service} server`,
      'add servers to the topology: three and the resource',
    );
  if (declared || (replicas >= 3 && replicas % 2 === 1)) return;
  const survives = Math.ceil(replicas / 2) - 1;
  throw new ConfigError(
    'weakEnsemble',
    replicas < 3
      ? `${replicas} ${service} server${replicas === 1 ? '' : 's'} (the last server is the protected resource) cannot lose one and go on: a majority of ${replicas} is ${Math.floor(replicas / 2) + 1}`
      : `${replicas} ${service} servers survive the loss of ${survives}, no more than ${replicas - 1} do: the even one only adds a server that can fail`,
    'name three or five servers and the resource, or set weakEnsemble: true',
  );
}
