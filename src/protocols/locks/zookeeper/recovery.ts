import { sectionWaits } from '../common/index.ts';
import type { Surroundings, Wait } from '../../kit/protocol.ts';
import { electionWait } from '../../consensus/raft/index.ts';
import { leasesLost, wait } from '../../kit/waits.ts';
import type { ZookeeperConfig } from './config.ts';

/** To a server, to the leader, to the quorum, and back. */
const CHANGE_WAYS = 6;

/**
 * The sessions of the dead end, which a new leader counts anew; and a client that lost its server lets its read timeout
 * pass, and asks the others in turn, which together takes no longer than two session timeouts.
 */
export function recovery(config: ZookeeperConfig, around: Surroundings): readonly Wait[] {
  const { sessionTimeoutUs, tickUs } = config;
  const sessions = leasesLost(around, CHANGE_WAYS, sessionTimeoutUs / around.servers);
  return [
    electionWait(config.raft),
    wait('sessionTimeout', sessionTimeoutUs, 2 + sessions),
    wait('tick', tickUs, sessions),
    ...sectionWaits(config, around),
  ];
}
