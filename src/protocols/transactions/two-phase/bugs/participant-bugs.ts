import type { Change } from '../../common/bank.ts';
import type { CommitClasses } from '../node.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { Participant } from '../participant.ts';
import type { Prepare, Work } from '../messages.ts';
import { type Outcome, XA, type XaCode } from '../xa.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class UnilateralCommit extends Participant {
  protected override whenUncertain(gid: string): void {
    this.log.append({ kind: 'commit', gid });
    this.resolve(gid, 'commit', false);
  }
}

class UnilateralAbort extends Participant {
  protected override whenUncertain(gid: string): void {
    this.log.append({ kind: 'abort', gid });
    this.resolve(gid, 'abort', false);
  }
}

class YesBeforeRecord extends Participant {
  protected override beforeYesVote(then: () => void): void {
    then();
    super.beforeYesVote(() => undefined);
  }
}

class LocksNotRestored extends Participant {
  protected override restoreLocks(): void {
    // Bug: the lock table existed only in memory.
  }
}

class VotesYesOnFailedWork extends Participant {
  protected override perform(gid: string, changes: readonly Change[]): XaCode {
    super.perform(gid, changes);
    return XA.OK;
  }
  protected override vetoes(): boolean {
    return false;
  }
}

class AckBeforeDurable extends Participant {
  protected override beforeAck(then: () => void): void {
    then();
  }
}

class UnknownIsCommitted extends Participant {
  protected override onePhase(from: NodeId, gid: string): void {
    if (this.manager.branches.has(gid)) super.onePhase(from, gid);
    else this.transmit(from, { type: 'Ack', gid, outcome: 'commit', code: XA.OK });
  }
}

class UnknownRollbackFails extends Participant {
  protected override endUnknown(gid: string, outcome: Outcome, ack: boolean): XaCode | null {
    if (outcome === 'abort') return null;
    return super.endUnknown(gid, outcome, ack);
  }
}

class ReadsReleaseEarly extends Participant {
  protected override perform(gid: string, changes: readonly Change[]): XaCode {
    const code = super.perform(gid, changes);
    if (changes.length === 0) this.manager.locks.release(gid);
    return code;
  }
}

class LatePrepareRevives extends Participant {
  readonly #done = new Map<string, Work>();
  readonly #aborted = new Set<string>();
  protected override work(from: NodeId, work: Work): void {
    this.#done.set(work.gid, work);
    super.work(from, work);
  }
  protected override isForgotten(gid: string): boolean {
    return !this.#aborted.has(gid) && super.isForgotten(gid);
  }
  protected override resolve(gid: string, outcome: Outcome, heuristic: boolean): void {
    if (outcome === 'abort') this.#aborted.add(gid);
    super.resolve(gid, outcome, heuristic);
  }
  protected override prepare(from: NodeId, message: Prepare): void {
    const work = this.#done.get(message.gid);
    // Bug: the rollback left no record that rejects the prepare, which carries its work and runs it
    // again.
    if (work !== undefined && this.#aborted.has(message.gid)) {
      this.manager.ended.delete(message.gid);
      super.work(from, work);
    }
    super.prepare(from, message);
  }
}

/** Bugs in the resource manager. */
export const participantBugs: readonly PlantedBug<CommitClasses>[] = [
  {
    id: 'unilateral-commit',
    mutation: 'An in-doubt resource manager commits unilaterally.',
    source: 'classic',
    caughtBy: ['promise-kept', 'agreement'],
    needs: ['partition'],
    rarity: 'easy',
    classes: { participant: UnilateralCommit },
  },
  {
    id: 'unilateral-abort',
    mutation: 'An in-doubt resource manager aborts unilaterally.',
    source: 'classic',
    caughtBy: ['promise-kept', 'agreement'],
    needs: ['partition'],
    rarity: 'easy',
    classes: { participant: UnilateralAbort },
  },
  {
    id: 'yes-before-record',
    mutation: 'A resource manager votes yes before its prepare record is synced to disk.',
    source: 'classic',
    caughtBy: ['persist-before-send'],
    needs: ['nothing; a power loss exposes it'],
    rarity: 'easy',
    classes: { participant: YesBeforeRecord },
  },
  {
    id: 'locks-not-restored',
    mutation: 'Recovery does not restore the locks of prepared branches.',
    source: 'classic',
    caughtBy: ['locks-kept'],
    needs: ['resource manager crash'],
    rarity: 'medium',
    classes: { participant: LocksNotRestored },
  },
  {
    id: 'yes-on-failed-work',
    mutation: 'A resource manager ignores a failed statement and votes yes.',
    source: 'PostgreSQL 15: PREPARE TRANSACTION in a failed transaction returns ROLLBACK',
    caughtBy: ['persist-before-send', 'commit-validity'],
    needs: ['an overdraft'],
    rarity: 'easy',
    classes: { participant: VotesYesOnFailedWork },
  },
  {
    id: 'ack-before-durable',
    mutation: 'A resource manager acknowledges the decision before it is synced to disk.',
    source: 'classic',
    caughtBy: ['persist-before-send'],
    needs: ['nothing; a power loss exposes it'],
    rarity: 'easy',
    classes: { participant: AckBeforeDurable },
  },
  {
    id: 'unknown-is-committed',
    mutation: 'XAER_NOTA on commit is treated as success.',
    source: 'MongoDB SERVER-105751',
    caughtBy: ['persist-before-send', 'agreement'],
    needs: ['a branch that a restart or timeout removed before its one-phase commit'],
    rarity: 'medium',
    classes: { participant: UnknownIsCommitted },
    setup: {
      serverNames: ['tm', 'rm'],
      faults: [
        {
          id: 'restart',
          when: { message: 'OnePhase', on: 'sent' },
          kind: 'kill',
          target: 'rm',
          for: '5ms',
          mayMiss: true,
        },
      ],
    },
  },
  {
    id: 'unknown-rollback-fails',
    mutation: 'XAER_NOTA on rollback is treated as a failure, so the rollback is retried forever.',
    source: 'apache/incubator-seata#5832',
    caughtBy: ['termination'],
    needs: ['presume: nothing; a branch that ended before the decision arrived'],
    rarity: 'easy',
    classes: { participant: UnknownRollbackFails },
    setup: { config: { presume: 'nothing' } },
  },
  {
    id: 'reads-release-early',
    mutation:
      'A read-only branch releases its locks before the other branches have done their work.',
    source: 'Mohan, Lindsay & Obermarck 1986',
    caughtBy: ['isolation'],
    needs: ['an audit among transfers'],
    rarity: 'medium',
    classes: { participant: ReadsReleaseEarly },
  },
  {
    id: 'late-prepare-revives',
    mutation: 'A prepare that arrives after the rollback revives the branch.',
    source: 'tikv/tikv#7364',
    caughtBy: ['no-orphan', 'two-phase-locking'],
    needs: ['presume: nothing; a prepare slower than the abort'],
    rarity: 'medium',
    classes: { participant: LatePrepareRevives },
    setup: {
      config: { presume: 'nothing' },
      faults: [
        { id: 'late', at: '0s', kind: 'late', types: ['Prepare'], reorder: '30%', delay: '400ms' },
      ],
    },
  },
];
