import { sectionWaits } from '../common/index.ts';
import type { Surroundings, Wait } from '../../kit/protocol.ts';
import { electionWait } from '../../consensus/raft/index.ts';
import { leasesLost, wait } from '../../kit/waits.ts';
import type { EtcdConfig } from './config.ts';

/** Of its six ways and two syncs a change needs three times there and back. */
const CHANGE_WAYS = 6;

/** The leases of the dead end, which a new leader counts anew, and after them the delay of their locks. */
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
