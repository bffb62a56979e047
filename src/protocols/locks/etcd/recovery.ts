import { sectionWaits } from '../common/index.ts';
import type { Surroundings, Wait } from '../../kit/protocol.ts';
import { electionWait } from '../../consensus/raft/index.ts';
import { leasesLost, wait } from '../../kit/waits.ts';
import type { EtcdConfig } from './config.ts';

/** A write needs three round trips, as well as two fsyncs. */
const CHANGE_WAYS = 6;

/**
 * Recovery waits for the leases of crashed clients, which a new leader restarts, and then for the
 * lock-delay.
 */
export function recovery(config: EtcdConfig, around: Surroundings): readonly Wait[] {
  const leases = leasesLost(around, CHANGE_WAYS, config.requestTimeoutUs);
  return [
    electionWait(config.raft),
    wait('ttl', config.ttlUs, leases),
    wait('expiryCheck', config.expiryCheckUs, leases),
    wait('lockDelay', config.lockDelayUs, leases),
    wait('requestTimeout', config.requestTimeoutUs, around.servers * leases),
    ...sectionWaits(config, around),
  ];
}
