import { electionBoundUs } from '../../kit/election-timeout.ts';
import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { wait } from '../../kit/waits.ts';
import type { PaxosConfig } from './config.ts';

/**
 * Recovery takes one election, plus the time for a client to try each server until it finds the
 * leader.
 */
export function recovery(config: PaxosConfig, { servers }: RecoveryContext): readonly Wait[] {
  return [
    wait('electionTimeout', electionBoundUs(config)),
    wait('attemptTimeout', config.attemptTimeoutUs, servers),
    wait('retryBackoff', config.retryBackoffUs, servers),
  ];
}
