import type { NodeId } from '../../../../sim/engine/env.ts';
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

class SilenceIsYes extends Coordinator {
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
    this.askForVotes(transaction);
  }
}

class RecoveryRacesLife extends Coordinator {
  protected override isOrphan(): boolean {
    return true;
  }
  protected override adopt(from: NodeId, gid: string): void {
    this.answerUnknown(from, gid);
  }
}

class OnePhaseWithTwo extends Coordinator {
  protected override onePhaseSuits(transaction: Transaction): boolean {
    return transaction.participants.length <= 2;
  }
}

class AbandonsAfterError extends Coordinator {
  protected override retry(transaction: Transaction): void {
    super.retry(transaction);
    // A killed connection was reported as a failed statement: there is no branch to come back to.
    if (isDecided(transaction)) this.giveUp(transaction);
  }
}

class ReusesXids extends Coordinator {
  #count = 0;
  protected override newGid(): string {
    this.#count += 1;
    return `${this.env.name}.0.${this.#count}`;
  }
}

class TimeoutRacesCommit extends Coordinator {
  protected override timeout(purpose: string, gid: string): void {
    const transaction = this.transactions.get(gid);
    // The timer's thread has read the old status.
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
  protected override isOwn(): boolean {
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
  protected override answerInquiry(to: NodeId, gid: string): void {
    // The record is kept under the name of its group until the group is written; under its own name there is none.
    if (this.transactions.get(gid)?.state === 'deciding') this.answerUnknown(to, gid);
    else super.answerInquiry(to, gid);
  }
}

/** Bugs of the transaction manager. */
export const coordinatorBugs: readonly PlantedBug<CommitClasses>[] = [
  {
    id: 'no-decision-log',
    mutation: 'The decision is kept in memory only.',
    source: 'classic',
    caughtBy: ['durable-before-talk', 'presumption-true', 'agreement'],
    needs: ['nothing; a crash makes it visible'],
    rarity: 'easy',
    classes: { coordinator: NoDecisionLog },
  },
  {
    id: 'decision-before-force',
    mutation: 'COMMIT leaves before its record is on disk.',
    source: 'classic',
    caughtBy: ['durable-before-talk', 'agreement'],
    needs: ['nothing; power loss makes it visible'],
    rarity: 'easy',
    classes: { coordinator: DecisionBeforeForce },
  },
  {
    id: 'unsynced-decision',
    mutation: 'The decision is written and never synced.',
    source: 'facebook/mysql-5.6#1370',
    caughtBy: ['durable-before-talk', 'agreement'],
    needs: ['nothing; power loss makes it visible'],
    rarity: 'easy',
    classes: { coordinator: UnsyncedDecision },
  },
  {
    id: 'majority-commits',
    mutation: 'More than half the votes commit.',
    source: 'classic',
    caughtBy: ['commit-validity'],
    needs: ['more than two managers in a transaction'],
    rarity: 'easy',
    classes: { coordinator: MajorityCommits },
  },
  {
    id: 'silence-is-yes',
    mutation: 'A missing vote counts as yes.',
    source: 'classic',
    caughtBy: ['commit-validity'],
    needs: ['a slow or dead manager'],
    rarity: 'easy',
    classes: { coordinator: SilenceIsYes },
  },
  {
    id: 'mixed-presumption',
    mutation: 'The coordinator presumes the opposite of what managers do.',
    source: 'Lampson & Lomet 1993',
    caughtBy: ['presumption-true', 'agreement'],
    needs: ['coordinator crash'],
    rarity: 'hard',
    classes: { coordinator: WrongPresumption },
  },
  {
    id: 'early-forget',
    mutation: 'A transaction ends before everyone has acknowledged.',
    source: 'Mohan, Lindsay & Obermarck 1986',
    caughtBy: ['forget-safely', 'presumption-true'],
    needs: ['nothing; a lost decision makes it visible'],
    rarity: 'easy',
    classes: { coordinator: ForgetsEarly },
  },
  {
    id: 'no-collecting-record',
    mutation: 'Presumed commit asks for votes without noting whom.',
    source: 'Lampson & Lomet 1993',
    caughtBy: ['durable-before-talk', 'presumption-true'],
    needs: ['presume: commit'],
    rarity: 'medium',
    classes: { coordinator: NoCollectingRecord },
    setup: { config: { presume: 'commit' } },
  },
  {
    id: 'recovery-races-life',
    mutation: 'The recovery scan takes a transaction that is under way for an orphan.',
    source: 'Narayana orphanSafetyInterval',
    caughtBy: ['abort-validity', 'presumption-true'],
    needs: ['a transaction slower than orphanSafety'],
    rarity: 'medium',
    classes: { coordinator: RecoveryRacesLife },
    setup: { config: { orphanSafety: '5ms', recoveryPeriod: '10ms' } },
  },
  {
    id: 'one-phase-with-two',
    mutation: 'Two managers are told to commit in one phase.',
    source: 'classic',
    caughtBy: ['agreement', 'conservation'],
    needs: ['manager crash'],
    rarity: 'medium',
    classes: { coordinator: OnePhaseWithTwo },
  },
  {
    id: 'abandons-after-error',
    mutation:
      'A branch whose connection broke is taken for ended, and the transaction is forgotten.',
    source: 'pgjdbc/pgjdbc#4438: XAER_RMERR where XAER_RMFAIL was due',
    caughtBy: ['forget-safely'],
    needs: ['a manager that does not answer its decision'],
    rarity: 'medium',
    classes: { coordinator: AbandonsAfterError },
  },
  {
    id: 'xid-reused',
    mutation: 'Names of transactions begin again with every restart.',
    source: 'facebook/rocksdb#6418',
    caughtBy: ['unique-names'],
    needs: ['coordinator restart'],
    rarity: 'easy',
    classes: { coordinator: ReusesXids },
  },
  {
    id: 'timeout-races-commit',
    mutation:
      'The timer of the votes aborts what has been decided: no compare-and-set on the status.',
    source: 'apache/incubator-seata#5404',
    caughtBy: ['stability', 'agreement'],
    needs: ['a decision that is not acknowledged when the votes are due'],
    rarity: 'medium',
    classes: { coordinator: TimeoutRacesCommit },
  },
  {
    id: 'drops-valid-tail',
    mutation: 'Recovery holds the last record for torn and drops it.',
    source: 'Bitronix skipCorruptedLogs',
    caughtBy: ['presumption-true', 'agreement', 'stability', 'once-per-request', 'termination'],
    needs: ['coordinator crash right after a decision'],
    rarity: 'medium',
    classes: { coordinator: DropsValidTail },
  },
  {
    id: 'foreign-branches-adopted',
    mutation:
      'The recovery scan ends branches of another transaction manager that it finds at a shared resource manager.',
    source: 'pgjdbc/pgjdbc#178',
    caughtBy: ['abort-validity', 'presumption-true'],
    needs: ['two coordinators over the same managers; a scan that meets a branch in doubt'],
    rarity: 'medium',
    classes: { coordinator: AdoptsForeignBranches },
    setup: { config: { coordinators: 2, orphanSafety: '5ms', recoveryPeriod: '10ms' } },
  },
  {
    id: 'late-branch-registered',
    mutation:
      'A branch that reports after the decision is registered all the same, and asked to prepare.',
    source: 'apache/incubator-seata#3220, #4969',
    caughtBy: ['no-orphan'],
    needs: ['work that ends after another branch has failed or the time was up'],
    rarity: 'medium',
    classes: { coordinator: RegistersLateBranches },
  },
  {
    id: 'last-resource-first',
    mutation: 'The last resource commits before the record says that it may have.',
    source: 'Bitronix allowMultipleLrc',
    caughtBy: ['durable-before-talk', 'presumption-true', 'agreement'],
    needs: ['lastResource; a crash makes it visible'],
    rarity: 'medium',
    classes: { coordinator: LastResourceFirst },
    setup: { config: { lastResource: true } },
  },
  {
    id: 'grouped-under-another-key',
    mutation:
      'A decision that waits for its group is not found under the name of its transaction: an inquiry is answered by presumption.',
    source: 'scalar-labs/scalardb#2135',
    caughtBy: ['abort-validity', 'presumption-true', 'agreement'],
    needs: ['groupCommit; a participant that asks while the group is collected'],
    rarity: 'hard',
    classes: { coordinator: GroupedUnderAnotherKey },
    setup: { config: { groupCommit: '40ms', inquiryTimeout: '20ms' } },
  },
];
