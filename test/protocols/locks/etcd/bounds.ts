import {
  DEADLINE_POLL_US,
  type LeaseDeadlineMode,
} from '../../../../src/protocols/locks/etcd/lease-deadline.ts';

/** A keepalive response travels from the leader through a follower to the client. */
const RESPONSE_HOPS = 2;

/**
 * Returns how long a partitioned holder can outlive its lease, in µs. It assumes a maximum message
 * latency of `delayUs`, no clock drift and no pauses. With `from-sending` the bound is 0. With
 * `as-clientv3` the lease starts at the response, and the expiry is detected up to a second late.
 */
export function overrunBoundUs(counted: LeaseDeadlineMode, delayUs: number): number {
  return counted === 'from-sending' ? 0 : RESPONSE_HOPS * delayUs + DEADLINE_POLL_US;
}
