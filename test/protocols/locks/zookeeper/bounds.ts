import { DEFAULT_POLL_US } from '../../../../src/protocols/locks/common/index.ts';
import {
  connectTimeoutUs,
  readTimeoutUs,
  retransmitIntervalUs,
  RETRY_US,
} from '../../../../src/protocols/locks/zookeeper/client/client-loop.ts';
import type { ZookeeperConfig } from '../../../../src/protocols/locks/zookeeper/config.ts';

/**
 * Time bounds in µs that follow from the parameters. They assume maximum latencies of `delayUs` per
 * message and `syncUs` per fsync, and no election.
 */
export interface LockBounds {
  /** A session expires later than this after its last contact with the leader. */
  readonly expiryAfterUs: number;
  /** A session expires at most this long after its last contact with the leader. */
  readonly expiryByUs: number;
  /** The time from a holder's crash until the next contender acquires the lock. */
  readonly nextGrantUs: number;
  /** The time for which a crashed client's znode stays in the queue. */
  readonly orphanUs: number;
}

/** Closing a session is a transaction: the append, its acknowledgement and the commit. */
const COMMIT_HOPS = 3;
/** The watch event, the list request and its response. */
const TAKE_HOPS = 3;
/** From the client through a follower to the leader. */
const FORWARD_HOPS = 2;

/**
 * Computes the bounds after a crash: the session timeout, at most one tick, and the commit and
 * notification.
 */
export function lockBounds(
  { sessionTimeoutUs, tickUs }: Pick<ZookeeperConfig, 'sessionTimeoutUs' | 'tickUs'>,
  delayUs: number,
  syncUs: number,
): LockBounds {
  const expiryByUs = sessionTimeoutUs + tickUs;
  // The client's last message may still have been in flight through a follower when it crashed.
  const lastHeardUs = 2 * delayUs;
  const commitUs = COMMIT_HOPS * delayUs + 2 * syncUs;
  return {
    expiryAfterUs: sessionTimeoutUs,
    expiryByUs,
    nextGrantUs: lastHeardUs + expiryByUs + commitUs + TAKE_HOPS * delayUs,
    orphanUs: lastHeardUs + expiryByUs + commitUs,
  };
}

/** The effects of a partition between an idle holder and all servers, by its length in µs. */
export interface PartitionBounds {
  /** A shorter partition goes unnoticed. The connection and the lock survive under every policy. */
  readonly unnoticedUs: number;
  /** A partition of this length always closes the connection. */
  readonly connectionLostUs: number;
  /** The session survives any shorter partition. */
  readonly sessionKeptUs: number;
  /** A partition of this length always expires the session. */
  readonly sessionOverUs: number;
}

/**
 * Computes the partition bounds. When a partition begins, the last response may be half a read
 * timeout old, just before the next ping. When it ends, the ping is soon retransmitted, or, if the
 * connection was lost, the pending connect must time out first.
 */
export function partitionBounds(
  { sessionTimeoutUs, tickUs }: Pick<ZookeeperConfig, 'sessionTimeoutUs' | 'tickUs'>,
  members: number,
  delayUs: number,
): PartitionBounds {
  const readUs = readTimeoutUs(sessionTimeoutUs);
  const roundTripUs = 2 * delayUs;
  const silentUs = readUs / 2;
  const repeatedUs = retransmitIntervalUs(sessionTimeoutUs);
  const reconnectedUs = connectTimeoutUs(sessionTimeoutUs, members) + RETRY_US;
  // Contact passes through a follower to the leader, both before and after the partition.
  const forwardedUs = FORWARD_HOPS * roundTripUs;
  return {
    unnoticedUs: readUs - silentUs - repeatedUs - roundTripUs,
    connectionLostUs: readUs + roundTripUs,
    sessionKeptUs: sessionTimeoutUs - silentUs - reconnectedUs - forwardedUs,
    sessionOverUs: sessionTimeoutUs + tickUs + forwardedUs,
  };
}

/**
 * Returns the maximum time in µs from a contender's request until it acquires a revoked lock. It
 * assumes maximum latencies of `delayUs` per message and `syncUs` per fsync, no election and no
 * other contenders. The contender creates its znode, waits, lists the queue and requests
 * revocation. The holder gets the event, reads the marker, polls its flag and deletes its znode.
 */
export function handOverUs(revokeAfterUs: number, delayUs: number, syncUs: number): number {
  const writeUs = (FORWARD_HOPS + COMMIT_HOPS) * delayUs + 2 * syncUs;
  const madeUs = writeUs + delayUs;
  const revokedUs = revokeAfterUs + 2 * delayUs + writeUs;
  const heardUs = TAKE_HOPS * delayUs + DEFAULT_POLL_US;
  return madeUs + revokedUs + heardUs + writeUs + TAKE_HOPS * delayUs;
}
