import type { Change } from '../../common/bank.ts';
import type { CommitClasses } from '../node.ts';
import type { NodeId } from '../../../../sim/engine/env.ts';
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
  protected override beforePromise(then: () => void): void {
    then();
    super.beforePromise(() => undefined);
  }
}

class LocksNotRestored extends Participant {
  protected override restoreLocks(): void {
    // The lock table was in memory.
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

class ForgetsHeuristic extends Participant {
  protected override decideAlone(gid: string): void {
    super.decideAlone(gid);
    this.forget(gid);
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

class SilentHeuristic extends Participant {
  protected override heuristicCode(): XaCode {
    return XA.OK;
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
  protected override work(from: NodeId, work: Work): void {
    this.#done.set(work.gid, work);
    super.work(from, work);
  }
  protected override prepare(from: NodeId, message: Prepare): void {
    const work = this.#done.get(message.gid);
    // The rollback has left nothing that would refuse; a prewrite carries its work, which is done again.
    if (work !== undefined && this.manager.ended.get(message.gid) === 'abort') {
      this.manager.ended.delete(message.gid);
      super.work(from, work);
    }
    super.prepare(from, message);
  }
}

/** A branch that ends alone may end otherwise than was decided, and then half of a transfer stands. */
const HEURISTIC = ['no-heuristic-damage', 'conservation'];

/** Bugs of the resource manager. */
export const participantBugs: readonly PlantedBug<CommitClasses>[] = [
  {
    id: 'unilateral-commit',
    mutation: 'A prepared manager in doubt commits.',
    source: 'classic',
    caughtBy: ['promise-kept', 'agreement'],
    needs: ['partition'],
    rarity: 'easy',
    classes: { participant: UnilateralCommit },
  },
  {
    id: 'unilateral-abort',
    mutation: 'A prepared manager in doubt aborts.',
    source: 'classic',
    caughtBy: ['promise-kept', 'agreement'],
    needs: ['partition'],
    rarity: 'easy',
    classes: { participant: UnilateralAbort },
  },
  {
    id: 'yes-before-record',
    mutation: 'A manager votes yes before its record is on disk.',
    source: 'classic',
    caughtBy: ['durable-before-talk'],
    needs: ['nothing; power loss makes it visible'],
    rarity: 'easy',
    classes: { participant: YesBeforeRecord },
  },
  {
    id: 'locks-not-restored',
    mutation: 'Recovery forgets the lock set of prepared branches.',
    source: 'classic',
    caughtBy: ['locks-kept'],
    needs: ['manager crash'],
    rarity: 'medium',
    classes: { participant: LocksNotRestored },
  },
  {
    id: 'yes-on-failed-work',
    mutation: 'The answer of a failed statement is not read, and the vote is yes.',
    source: 'PostgreSQL 15: PREPARE TRANSACTION in a failed transaction answers ROLLBACK',
    caughtBy: ['durable-before-talk', 'commit-validity'],
    needs: ['an overdraft'],
    rarity: 'easy',
    classes: { participant: VotesYesOnFailedWork },
  },
  {
    id: 'ack-before-durable',
    mutation: 'A manager acknowledges before the outcome is on disk.',
    source: 'classic',
    caughtBy: ['durable-before-talk'],
    needs: ['nothing; power loss makes it visible'],
    rarity: 'easy',
    classes: { participant: AckBeforeDurable },
  },
  {
    id: 'heuristic-forgotten',
    mutation: 'A heuristic outcome is dropped before it is reported.',
    source: 'X/Open XA §2.3.3',
    caughtBy: ['heuristics-reported'],
    needs: ['heuristic decisions; a long partition'],
    rarity: 'medium',
    classes: { participant: ForgetsHeuristic },
    setup: { config: { heuristic: 'rollback', heuristicTimeout: '250ms' }, breaks: HEURISTIC },
  },
  {
    id: 'unknown-is-committed',
    mutation: 'XAER_NOTA on commit counts as success.',
    source: 'MongoDB SERVER-105751',
    caughtBy: ['durable-before-talk', 'agreement'],
    needs: ['a branch that a restart or a timeout has taken away before its one-phase commit'],
    rarity: 'medium',
    classes: { participant: UnknownIsCommitted },
  },
  {
    id: 'unknown-rollback-fails',
    mutation: 'XAER_NOTA on rollback is a failure, and the rollback is repeated for ever.',
    source: 'apache/incubator-seata#5832',
    caughtBy: ['termination'],
    needs: ['presume: nothing; a branch that ended before it was told'],
    rarity: 'easy',
    classes: { participant: UnknownRollbackFails },
    setup: { config: { presume: 'nothing' } },
  },
  {
    id: 'silent-heuristic',
    mutation: 'A branch that was ended alone is acknowledged as if it had been told.',
    source: 'X/Open XA §2.3.3',
    caughtBy: ['heuristics-reported'],
    needs: ['heuristic decisions; a long partition'],
    rarity: 'medium',
    classes: { participant: SilentHeuristic },
    setup: { config: { heuristic: 'rollback', heuristicTimeout: '250ms' }, breaks: HEURISTIC },
  },
  {
    id: 'reads-release-early',
    mutation: 'A branch that has only read gives its rows back before the others have worked.',
    source: 'Mohan, Lindsay & Obermarck 1986',
    caughtBy: ['isolation'],
    needs: ['an audit among transfers'],
    rarity: 'medium',
    classes: { participant: ReadsReleaseEarly },
  },
  {
    id: 'late-prepare-revives',
    mutation: 'A prepare that comes after the rollback brings the branch back.',
    source: 'tikv/tikv#7364',
    caughtBy: ['no-orphan'],
    needs: ['presume: nothing; a prepare slower than the abort'],
    rarity: 'medium',
    classes: { participant: LatePrepareRevives },
    setup: { config: { presume: 'nothing', voteTimeout: '8ms' } },
  },
];
