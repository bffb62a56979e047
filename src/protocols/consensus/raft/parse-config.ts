import type { ConfigOf } from '../../kit/config/config-table.ts';
import { refuseUselessTimeouts } from '../../kit/election-timeout.ts';
import { refuseUselessClient } from '../key-value/index.ts';
import { ConfigError, type ConfigContext } from '../../kit/protocol.ts';
import { configTable, type RaftConfig } from './config.ts';

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(
  { electionTimeoutUs, quorum, ...section }: ConfigOf<typeof configTable>,
  { input, serverCount }: ConfigContext,
): RaftConfig {
  const [electionTimeoutMinUs, electionTimeoutMaxUs] = electionTimeoutUs;
  const config = { ...section, electionTimeoutMinUs, electionTimeoutMaxUs };
  refuseUnworkable(config, input['voters'] !== undefined, serverCount);
  refuseOtherQuorum(config, quorum);
  return config;
}

function refuseUnworkable(config: RaftConfig, votersChosen: boolean, serverCount: number): void {
  const refuse = (key: string, reason: string, fix: string): never => {
    throw new ConfigError(key, reason, fix);
  };
  refuseUselessTimeouts(config);
  if (config.voters + config.learners > serverCount)
    refuse(
      votersChosen ? 'voters' : 'learners',
      `${config.voters} voters and ${config.learners} learners are more than the ${serverCount} servers`,
      'lower them, or add servers to the topology',
    );
  if (config.reads === 'lease' && !config.checkQuorum)
    refuse(
      'reads',
      'lease reads need checkQuorum: a leader without a quorum would go on believing in its lease',
      'set checkQuorum: true',
    );
  if (config.reads === 'lease' && !config.stickyLeader)
    refuse(
      'reads',
      'lease reads need stickyLeader: followers that vote within the lease elect a second leader',
      'set stickyLeader: true',
    );
  if (config.followerReads && config.reads !== 'readIndex')
    refuse(
      'followerReads',
      `followers can serve reads only by asking for a read index, but reads is ${config.reads}`,
      'set reads: readIndex, or followerReads: false',
    );
  if (config.reconfigure.length > 0 && config.reconfigureEveryUs > 0)
    refuse(
      'reconfigureEvery',
      'one operator changes the membership by chance, the other by its list, and each undoes what the other does',
      'keep reconfigure or reconfigureEvery',
    );
  refuseUselessClient(config);
}

/** Any two quorums must share a voter, or two of them decide differently; half of an even number is not enough. */
function refuseOtherQuorum({ voters }: RaftConfig, quorum: unknown): void {
  const majority = Math.floor(voters / 2) + 1;
  if (quorum === 'majority' || quorum === majority) return;
  const fix = `write quorum: majority (of ${voters} voters: ${majority})`;
  if (typeof quorum !== 'number' || !Number.isInteger(quorum))
    throw new ConfigError(
      'quorum',
      `quorum is ${JSON.stringify(quorum)}, not a number of voters`,
      fix,
    );
  if (quorum > voters)
    throw new ConfigError('quorum', `a quorum of ${quorum} is more than ${voters} voters`, fix);
  throw new ConfigError(
    'quorum',
    quorum * 2 <= voters
      ? `a quorum of ${quorum} of ${voters} voters lets two halves elect two leaders and decide apart`
      : `a quorum of ${quorum} of ${voters} voters is more than a majority: more servers than necessary could stop the cluster`,
    fix,
  );
}
