import type { PlantedBug } from '../../kit/protocol.ts';
import type { Transaction } from '../two-phase/index.ts';
import { Acceptor } from './acceptor.ts';
import type { BallotRace } from './ballot-race.ts';
import { Member } from './member.ts';
import type { Votes } from './messages.ts';
import type { ServerClasses } from './node.ts';

class FreeChoice extends Member {
  protected override choose(race: BallotRace): Votes {
    return race.participants.map((node) => [node, 'no'] as const);
  }
}

class MinorityChooses extends Member {
  protected override quorum(): number {
    return 1;
  }
}

class AbortsAlone extends Member {
  protected override votesOverdue(transaction: Transaction): void {
    this.decide(transaction, 'abort', 'votes are missing');
  }
}

class PromiseNotForced extends Member {
  protected override beforePromise(then: () => void): void {
    then();
  }
}

class Unpromising extends Acceptor {
  override mayAccept(): boolean {
    return true;
  }
  override promised(): number {
    return 0;
  }
}

class AcceptsBelowPromise extends Member {
  protected override createAcceptor(): Acceptor {
    return new Unpromising();
  }
}

/** Each bug overrides one rule of the correct implementation. */
export const bugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'free-choice',
    mutation: 'A new leader proposes abort although the promises report an accepted yes vote.',
    source: 'Gray & Lamport 2006, §4',
    caughtBy: ['stability', 'agreement', 'promise-kept'],
    needs: ['a leader that stops after acceptors have accepted'],
    rarity: 'medium',
    classes: { member: FreeChoice },
  },
  {
    id: 'minority-chooses',
    mutation: 'One acceptor is enough to decide.',
    source: 'Gray & Lamport 2006, §3',
    caughtBy: ['chosen-before-announced'],
    needs: ['faults: 1 or more'],
    rarity: 'easy',
    classes: { member: MinorityChooses },
  },
  {
    id: 'aborts-alone',
    mutation: 'The leader aborts without running a ballot when votes are missing.',
    source: 'Gray & Lamport 2006, §4.2',
    caughtBy: ['chosen-before-announced', 'stability'],
    needs: ['a slow or crashed resource manager'],
    rarity: 'easy',
    classes: { member: AbortsAlone },
  },
  {
    id: 'promise-not-forced',
    mutation: 'An acceptor sends its promise before it is synced to disk.',
    source: 'Gray & Lamport 2006, §3; Lamport 1998',
    caughtBy: ['persist-before-send'],
    needs: ['a ballot after the first; a power loss exposes it'],
    rarity: 'easy',
    classes: { member: PromiseNotForced },
  },
  {
    id: 'ballot-zero-for-ever',
    mutation: 'A member ignores its own promises when it numbers ballots and accepts proposals.',
    source: 'two coordinators without an epoch',
    caughtBy: [
      'stability',
      'agreement',
      'chosen-before-announced',
      'persist-before-send',
      'termination',
    ],
    needs: ['two concurrent leaders'],
    rarity: 'medium',
    classes: { member: AcceptsBelowPromise },
  },
];
