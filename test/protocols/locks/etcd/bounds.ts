import { LOOK_US, type LeaseCounted } from '../../../../src/protocols/locks/etcd/lease-count.ts';

/** A keepalive response travels from the leader through a follower to the client. */
const ANSWER_HOPS = 2;

/**
 * Returns how long a partitioned holder can outlive its lease, in µs. It assumes a maximum message
 * latency of `delayUs`, no clock drift and no pauses. With `from-sending` the bound is 0. With
 * `as-clientv3` the lease starts at the response, and the expiry is detected up to a second late.
 */
export function overrunBoundUs(counted: LeaseCounted, delayUs: number): number {
  return counted === 'from-sending' ? 0 : ANSWER_HOPS * delayUs + LOOK_US;
}
