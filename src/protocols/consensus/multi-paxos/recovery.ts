import { electionBoundUs } from '../../kit/election-timeout.ts';
import type { Surroundings, Wait } from '../../kit/protocol.ts';
import { wait } from '../../kit/waits.ts';
import type { PaxosConfig } from './config.ts';

/** A leader, and whoever asks a server that is none, or none any more, asks the next. */
export function recovery(config: PaxosConfig, { servers }: Surroundings): readonly Wait[] {
  return [
    wait('electionTimeout', electionBoundUs(config)),
    wait('attemptTimeout', config.attemptTimeoutUs, servers),
    wait('retryBackoff', config.retryBackoffUs, servers),
  ];
}
