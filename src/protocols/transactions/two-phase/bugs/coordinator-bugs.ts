// Overview: Planted two-phase commit bugs for mutation testing. Each is a subclass that overrides a
// rule of the coordinator or a participant.

import type { NodeId } from '../../../../sim/index.ts';
import { Coordinator } from '../coordinator.ts';
import type { CommitClasses } from '../node.ts';
import type { CoordinatorRecord } from '../records.ts';
import { isDecided, type Transaction } from '../transaction.ts';
import type { Outcome } from '../xa.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class NoDecisionLog extends Coordinator {
  protected override logDecision(
    _transaction: Transaction,
    _outcome: Outcome,
    _participants: readonly NodeId[],
    then: () => void,
  ): void {
    then();
  }
}

class DecisionBeforeForce extends Coordinator {
  protected override force(then: () => void): void {
    then();
    super.force(() => undefined);
  }
}

class UnsyncedDecision extends Coordinator {
  protected override force(then: () => void): void {
    then();
  }
}

class MajorityCommits extends Coordinator {
  protected override countVotes(transaction: Transaction): void {
    const yes = [...transaction.votes.values()].filter((vote) => vote !== 'no').length;
    if (2 * yes > transaction.participants.length) this.decide(transaction, 'commit', '');
    else super.countVotes(transaction);
  }
}

class TimeoutIsYes extends Coordinator {
  protected override votesOverdue(transaction: Transaction): void {
    this.decide(transaction, 'commit', '');
  }
}

class WrongPresumption extends Coordinator {
  protected override presumption(): Outcome {
    return super.presumption() === 'commit' ? 'abort' : 'commit';
  }
}

class ForgetsEarly extends Coordinator {
  protected override mayForget(): boolean {
    return true;
  }
}

class NoCollectingRecord extends Coordinator {
  protected override collect(transaction: Transaction): void {
    this.requestVotes(transaction);
  }
}

class RecoveryAbortsActive extends Coordinator {
  protected override isOrphan(): boolean {
    return true;
  }
  protected override adopt(from: NodeId, gid: string): void {
    this.sendPresumedOutcome(from, gid);
  }
}

class OnePhaseWithTwo extends Coordinator {
  protected override canUseOnePhase(transaction: Transaction): boolean {
    return transaction.participants.length <= 2;
  }
}

class AbandonsAfterError extends Coordinator {
  protected override retry(transaction: Transaction): void {
    super.retry(transaction);
    // Bug: a broken connection was reported as a failed statement, so the branch is assumed to be
    // gone.
    if (isDecided(transaction)) this.giveUp(transaction);
  }
}

class ReusesXids extends Coordinator {
  #count = 0;
  protected override newGid(): string {
    // The watermarks follow the real counter.
    super.newGid();
    this.#count += 1;
    return `${this.env.name}.1.${this.#count}`;
  }
}

class TimeoutRacesCommit extends Coordinator {
  protected override timeout(purpose: string, gid: string): void {
    const transaction = this.transactions.get(gid);
    // Bug: the timer's thread has read the old status.
    if (purpose === 'vote' && transaction !== undefined)
      this.decide(transaction, 'abort', 'votes are missing');
    else super.timeout(purpose, gid);
  }
}

class DropsValidTail extends Coordinator {
  protected override replay(records: readonly CoordinatorRecord[]): void {
    super.replay(records.slice(0, -1));
  }
}

class AdoptsForeignBranches extends Coordinator {
  protected override isStartedHere(): boolean {
    return true;
  }
}

class RegistersLateBranches extends Coordinator {
  protected override workedLate(from: NodeId, gid: string): void {
    this.transmit(from, { type: 'Prepare', gid, peers: [from] });
  }
}

class LastResourceFirst extends Coordinator {
  protected override beforeLastResource(then: () => void): void {
    then();
    super.beforeLastResource(() => undefined);
  }
}

class GroupedUnderAnotherKey extends Coordinator {
  protected override replyToInquiry(to: NodeId, gid: string): void {
    // Bug: until the group is written, the record is stored under the group's key and not the
    // transaction's.
    if (this.transactions.get(gid)?.state === 'deciding') this.sendPresumedOutcome(to, gid);
    else super.replyToInquiry(to, gid);
  }
}

/** Bugs in the transaction manager. */
export const coordinatorBugs: readonly PlantedBug<CommitClasses>[] = [
  {
    id: 'no-decision-log',
    mutation: 'The decision is kept only in memory.',
    source: 'classic',
    caughtBy: ['persist-before-send', 'presumption-true', 'agreement'],
    needs: ['nothing; a crash exposes it'],
    rarity: 'easy',
    classes: { coordinator: NoDecisionLog },
  },
  {
    id: 'decision-before-force',
    mutation: 'COMMIT is sent before its record is synced to disk.',
    source: 'classic',
    caughtBy: ['persist-before-send', 'agreement'],
    needs: ['nothing; a power loss exposes it'],
    rarity: 'easy',
    classes: { coordinator: DecisionBeforeForce },
  },
  {
    id: 'unsynced-decision',
    mutation: 'The decision is written but never synced.',
    source: 'facebook/mysql-5.6#1370',
    caughtBy: ['persist-before-send', 'agreement'],
    needs: ['nothing; a power loss exposes it'],
    rarity: 'easy',
    classes: { coordinator: UnsyncedDecision },
  },
  {
    id: 'majority-commits',
    mutation: 'The coordinator commits with a majority of yes votes.',
    source: 'classic',
    caughtBy: ['commit-validity'],
    needs: ['more than two resource managers in a transaction'],
    rarity: 'easy',
    classes: { coordinator: MajorityCommits },
  },
  {
    id: 'silence-is-yes',
    mutation: 'A missing vote counts as yes.',
    source: 'classic',
    caughtBy: ['commit-validity'],
    needs: ['a slow or crashed resource manager'],
    rarity: 'easy',
    classes: { coordinator: TimeoutIsYes },
  },
  {
    id: 'mixed-presumption',
    mutation: 'The coordinator and the resource managers use opposite presumptions.',
    source: 'Lampson & Lomet 1993',
    caughtBy: ['presumption-true', 'agreement'],
    needs: ['coordinator crash'],
    rarity: 'hard',
    classes: { coordinator: WrongPresumption },
  },
  {
    id: 'early-forget',
    mutation:
      'The coordinator forgets a transaction before every participant has acknowledged the decision.',
    source: 'Mohan, Lindsay & Obermarck 1986',
    caughtBy: ['forget-safely', 'presumption-true'],
    needs: ['nothing; a lost decision exposes it'],
    rarity: 'easy',
    classes: { coordinator: ForgetsEarly },
  },
  {
    id: 'no-collecting-record',
    mutation: 'Presumed commit sends Prepare without first logging the participants.',
    source: 'Lampson & Lomet 1993',
    caughtBy: ['persist-before-send', 'presumption-true'],
    needs: ['presume: commit'],
    rarity: 'medium',
    classes: { coordinator: NoCollectingRecord },
    setup: { config: { presume: 'commit' } },
  },
  {
    id: 'recovery-races-life',
    mutation: 'The recovery scan treats an active transaction as an orphan.',
    source: 'Narayana orphanSafetyInterval',
    caughtBy: ['abort-validity', 'presumption-true'],
    needs: ['a transaction slower than orphanSafety'],
    rarity: 'medium',
    classes: { coordinator: RecoveryAbortsActive },
    setup: { config: { orphanSafety: '5ms', recoveryPeriod: '10ms' } },
  },
  {
    id: 'one-phase-with-two',
    mutation: 'One-phase commit is used with two resource managers.',
    source: 'classic',
    caughtBy: ['agreement', 'conservation', 'commit-validity'],
    needs: ['resource manager crash'],
    rarity: 'medium',
    classes: { coordinator: OnePhaseWithTwo },
  },
  {
    id: 'abandons-after-error',
    mutation:
      'A branch whose connection broke is treated as ended, and the transaction is forgotten.',
    source: 'pgjdbc/pgjdbc#4438: XAER_RMERR instead of XAER_RMFAIL',
    caughtBy: ['forget-safely'],
    needs: ['a resource manager that does not acknowledge the decision'],
    rarity: 'medium',
    classes: { coordinator: AbandonsAfterError },
  },
  {
    id: 'xid-reused',
    mutation: 'Transaction ids are reused after a restart.',
    source: 'facebook/rocksdb#6418',
    caughtBy: ['unique-names'],
    needs: ['coordinator restart'],
    rarity: 'easy',
    classes: { coordinator: ReusesXids },
  },
  {
    id: 'timeout-races-commit',
    mutation:
      'The vote timeout aborts a decided transaction, because the status has no compare-and-set.',
    source: 'apache/incubator-seata#5404',
    caughtBy: ['stability', 'agreement'],
    needs: ['a decision that is still unacknowledged at the vote timeout'],
    rarity: 'medium',
    classes: { coordinator: TimeoutRacesCommit },
  },
  {
    id: 'drops-valid-tail',
    mutation: 'Recovery discards the last log record as torn although it is valid.',
    source: 'Bitronix skipCorruptedLogs',
    caughtBy: ['presumption-true', 'agreement', 'stability', 'once-per-request', 'termination'],
    needs: ['coordinator crash right after a decision'],
    rarity: 'medium',
    classes: { coordinator: DropsValidTail },
  },
  {
    id: 'foreign-branches-adopted',
    mutation:
      'The recovery scan ends the branches of another transaction manager on a shared resource manager.',
    source: 'pgjdbc/pgjdbc#178',
    caughtBy: ['abort-validity', 'presumption-true'],
    needs: ['two coordinators that share resource managers; a scan that finds an in-doubt branch'],
    rarity: 'medium',
    classes: { coordinator: AdoptsForeignBranches },
    setup: { config: { coordinators: 2, orphanSafety: '5ms', recoveryPeriod: '10ms' } },
  },
  {
    id: 'late-branch-registered',
    mutation: 'A branch that reports after the decision is still registered and asked to prepare.',
    source: 'apache/incubator-seata#3220, #4969',
    caughtBy: ['no-orphan'],
    needs: ['work that completes after another branch has failed or timed out'],
    rarity: 'medium',
    classes: { coordinator: RegistersLateBranches },
  },
  {
    id: 'last-resource-first',
    mutation: 'The last resource commits before the coordinator has logged that it may do so.',
    source: 'Bitronix allowMultipleLrc',
    caughtBy: ['persist-before-send', 'presumption-true', 'agreement'],
    needs: ['lastResource; a crash exposes it'],
    rarity: 'medium',
    classes: { coordinator: LastResourceFirst },
    setup: { config: { lastResource: true } },
  },
  {
    id: 'grouped-under-another-key',
    mutation:
      'A decision that waits for group commit is not found by transaction id, so an inquiry gets the presumed outcome.',
    source: 'scalar-labs/scalardb#2135',
    caughtBy: ['abort-validity', 'presumption-true', 'agreement'],
    needs: ['groupCommit; an inquiry while the group is being collected'],
    rarity: 'hard',
    classes: { coordinator: GroupedUnderAnotherKey },
    setup: { config: { groupCommit: '40ms', inquiryTimeout: '20ms' } },
  },
];
