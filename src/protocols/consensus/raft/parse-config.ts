import type { ConfigOf } from '../../kit/config/config-table.ts';
import { validateElectionTimeouts } from '../../kit/election-timeout.ts';
import { validateClientConfig } from '../key-value/index.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';
import { configTable, type RaftConfig } from './config.ts';

/**
 * Validates the constraints between keys and returns the resolved configuration.
 * @throws ConfigError if the keys contradict each other or the topology.
 */
export function resolveConfig(
  { electionTimeoutUs, quorum, ...section }: ConfigOf<typeof configTable>,
  { input, serverCount }: ConfigContext,
): RaftConfig {
  const [electionTimeoutMinUs, electionTimeoutMaxUs] = electionTimeoutUs;
  const config = { ...section, electionTimeoutMinUs, electionTimeoutMaxUs };
  validateConfig(config, input['voters'] !== undefined, serverCount);
  validateQuorum(config, quorum);
  return config;
}

function validateConfig(config: RaftConfig, votersChosen: boolean, serverCount: number): void {
  const fail = (key: string, reason: string, fix: string): never => {
    throw new ConfigError(key, reason, fix);
  };
  validateElectionTimeouts(config);
  if (config.voters + config.learners > serverCount)
    fail(
      votersChosen ? 'voters' : 'learners',
      `${config.voters} voters and ${config.learners} learners exceed the ${serverCount} servers`,
      'lower them, or add servers to the topology',
    );
  if (config.reads === 'lease' && !config.checkQuorum)
    fail(
      'reads',
      'lease reads require checkQuorum; otherwise a leader that lost its quorum would not step down',
      'set checkQuorum: true',
    );
  if (config.reads === 'lease' && !config.stickyLeader)
    fail(
      'reads',
      'lease reads require stickyLeader; otherwise followers could elect a second leader during the lease',
      'set stickyLeader: true',
    );
  if (config.followerReads && config.reads !== 'readIndex')
    fail(
      'followerReads',
      `follower reads require a read index, but reads is ${config.reads}`,
      'set reads: readIndex, or followerReads: false',
    );
  if (config.reconfigure.length > 0 && config.reconfigureEveryUs > 0)
    fail(
      'reconfigureEvery',
      'random and scheduled membership changes would undo each other',
      'use either reconfigure or reconfigureEvery',
    );
  validateClientConfig(config);
}

/**
 * Accepts only a majority. Any two quorums must intersect, so half of an even number of voters is
 * not enough.
 */
function validateQuorum({ voters }: RaftConfig, quorum: unknown): void {
  const majority = Math.floor(voters / 2) + 1;
  if (quorum === 'majority' || quorum === majority) return;
  const fix = `set quorum: majority (${majority} of ${voters} voters)`;
  if (typeof quorum !== 'number' || !Number.isInteger(quorum))
    throw new ConfigError(
      'quorum',
      `quorum is ${JSON.stringify(quorum)}, not a number of voters`,
      fix,
    );
  if (quorum > voters)
    throw new ConfigError('quorum', `a quorum of ${quorum} exceeds the ${voters} voters`, fix);
  throw new ConfigError(
    'quorum',
    quorum * 2 <= voters
      ? `a quorum of ${quorum} of ${voters} voters allows split brain: two disjoint groups could each elect a leader`
      : `a quorum of ${quorum} of ${voters} voters is larger than a majority, so the cluster would tolerate fewer failures`,
    fix,
  );
}
