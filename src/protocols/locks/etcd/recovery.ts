import { sectionWaits } from '../common/index.ts';
import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { electionWait } from '../../consensus/raft/index.ts';
import { countLeaseExpirations, wait } from '../../kit/waits.ts';
import type { EtcdConfig } from './config.ts';

/** A write needs three round trips, as well as two fsyncs. */
const WRITE_HOPS = 6;

/**
 * Recovery waits for the leases of crashed clients, which a new leader restarts, and then for the
 * lock-delay.
 */
export function recovery(config: EtcdConfig, context: RecoveryContext): readonly Wait[] {
  const leases = countLeaseExpirations(context, WRITE_HOPS, config.requestTimeoutUs);
  return [
    electionWait(config.raft),
    wait('ttl', config.ttlUs, leases),
    wait('expiryCheck', config.expiryCheckUs, leases),
    wait('lockDelay', config.lockDelayUs, leases),
    wait('requestTimeout', config.requestTimeoutUs, context.servers * leases),
    ...sectionWaits(config, context),
  ];
}
