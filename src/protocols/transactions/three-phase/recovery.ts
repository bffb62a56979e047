import { decisionWaits } from '../two-phase/index.ts';
import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { wait } from '../../kit/waits.ts';
import type { ThreePhaseConfig } from './config.ts';

/** Without the coordinator, the participants take turns running the termination protocol. */
export function recovery(config: ThreePhaseConfig, context: RecoveryContext): readonly Wait[] {
  return [
    ...decisionWaits(config, context),
    wait('terminationTimeout', config.terminationTimeoutUs, 2),
    wait('pollTimeout', config.pollTimeoutUs, 2 * context.servers),
  ];
}
