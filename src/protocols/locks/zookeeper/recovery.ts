import { sectionWaits } from '../common/index.ts';
import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { electionWait } from '../../consensus/raft/index.ts';
import { countLeaseExpirations, wait } from '../../kit/waits.ts';
import type { ZookeeperConfig } from './config.ts';

/** A write goes to a server, to the leader and to the quorum, and back. */
const WRITE_HOPS = 6;

/**
 * Recovery waits for the sessions of crashed clients, whose timeouts a new leader restarts. A
 * client that lost its server also waits for its read timeout and tries the other servers, which
 * takes at most two session timeouts.
 */
export function recovery(config: ZookeeperConfig, context: RecoveryContext): readonly Wait[] {
  const { sessionTimeoutUs, tickUs } = config;
  const sessions = countLeaseExpirations(context, WRITE_HOPS, sessionTimeoutUs / context.servers);
  return [
    electionWait(config.raft),
    wait('sessionTimeout', sessionTimeoutUs, 2 + sessions),
    wait('tick', tickUs, sessions),
    ...sectionWaits(config, context),
  ];
}
