import type { RecoveryContext, Wait } from '../../kit/protocol.ts';
import { countFinalReads, wait } from '../../kit/waits.ts';
import type { CommitConfig } from './config.ts';

/**
 * Interrupted work is rolled back, and each decision reaches every resource manager by retry,
 * inquiry or recovery scan.
 */
export function recovery(config: CommitConfig, context: RecoveryContext): readonly Wait[] {
  return [
    ...decisionWaits(config, context),
    wait('inquiryTimeout', config.inquiryTimeoutUs, 2),
    wait('recoveryPeriod', config.recoveryPeriodUs),
    wait('orphanSafety', config.recoveryPeriodUs === 0 ? 0 : config.orphanSafetyUs),
    wait('heuristicTimeout', config.heuristic === 'none' ? 0 : config.heuristicTimeoutUs),
  ];
}

/** Returns the waits that three-phase commit and Paxos Commit share with two-phase commit. */
export function decisionWaits(config: CommitConfig, context: RecoveryContext): readonly Wait[] {
  return [
    wait('txTimeout', config.txTimeoutUs),
    wait('voteTimeout', config.voteTimeoutUs),
    wait('lockTimeout', config.lockTimeoutUs, countFinalReads(context)),
    wait('decisionRetryMax', config.decisionRetryMaxUs),
    wait('groupCommit', config.groupCommitUs, 2),
    wait('attemptTimeout', config.attemptTimeoutUs, 2),
  ];
}
