import { electionBoundUs } from '../../kit/election-timeout.ts';
import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { wait } from '../../kit/waits.ts';
import type { RaftConfig } from './config.ts';

/**
 * Recovery takes one election, plus the time for a client to try each server until it finds the
 * leader.
 */
export function recovery(config: RaftConfig, { servers }: RecoveryContext): readonly Wait[] {
  return [
    wait('electionTimeout', electionBoundUs(config)),
    wait('attemptTimeout', config.attemptTimeoutUs, servers),
    wait('retryBackoff', config.retryBackoffUs, servers),
    wait('batch', config.batchUs, 2),
  ];
}

/**
 * Returns the time that a Raft-based service may need to elect a leader before it can serve
 * requests.
 */
export function electionWait(config: RaftConfig): Wait {
  return wait('electionTimeout', electionBoundUs(config));
}
