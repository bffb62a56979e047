import { decisionWaits } from '../two-phase/index.ts';
import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { wait } from '../../kit/waits.ts';
import { groupSize, type PaxosConfig } from './config.ts';

/**
 * A prepared resource manager inquires at the group, whose members take over the transaction in
 * turn.
 */
export function recovery(config: PaxosConfig, context: RecoveryContext): readonly Wait[] {
  return [
    ...decisionWaits(config, context),
    wait('inquiryTimeout', config.inquiryTimeoutUs, 2),
    wait('takeoverTimeout', config.takeoverTimeoutUs, 2 * groupSize(config)),
  ];
}
