import type { Surroundings, Wait } from '../../kit/protocol.ts';
import { readsOf, wait } from '../../kit/waits.ts';
import type { CommitConfig } from './config.ts';

/** Work that was cut off is rolled back, and a decision reaches every manager, whoever has to ask for it. */
export function recovery(config: CommitConfig, around: Surroundings): readonly Wait[] {
  return [
    ...decisionWaits(config, around),
    wait('inquiryTimeout', config.inquiryTimeoutUs, 2),
    wait('recoveryPeriod', config.recoveryPeriodUs),
    wait('orphanSafety', config.recoveryPeriodUs === 0 ? 0 : config.orphanSafetyUs),
    wait('heuristicTimeout', config.heuristic === 'none' ? 0 : config.heuristicTimeoutUs),
  ];
}

/** What three-phase commit and Paxos Commit wait out as well. */
export function decisionWaits(config: CommitConfig, around: Surroundings): readonly Wait[] {
  return [
    wait('txTimeout', config.txTimeoutUs),
    wait('voteTimeout', config.voteTimeoutUs),
    wait('lockTimeout', config.lockTimeoutUs, readsOf(around)),
    wait('decisionRetryMax', config.decisionRetryMaxUs),
    wait('groupCommit', config.groupCommitUs, 2),
    wait('attemptTimeout', config.attemptTimeoutUs, 2),
  ];
}
