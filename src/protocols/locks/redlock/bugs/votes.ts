import type { Ballot } from '../client/quorum-call.ts';
import { RedLock } from '../client/redlock.ts';
import { heard } from '../client/rules.ts';
import type { RedlockClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class AsksForOneMore extends RedLock {
  protected override quorum(): number {
    return super.quorum() + 1;
  }
}

/** More than N/2+1 votes succeed, fewer fail; N/2+1 votes do neither. */
class LeavesAGap extends RedLock {
  #votes = 0;

  protected override isWon({ yes }: Ballot): boolean {
    this.#votes = yes.length;
    return this.#votes > this.quorum();
  }

  protected override isSettled(ballot: Ballot, asked: number): boolean {
    return heard(ballot) === asked;
  }

  protected override releasesOnFailure(): boolean {
    return this.#votes < this.quorum();
  }
}

class HalfIsEnough extends RedLock {
  protected override quorum(): number {
    return Math.floor(this.nodes.length / 2);
  }
}

class QuorumOfReachable extends RedLock {
  protected override isWon({ yes, no }: Ballot): boolean {
    return yes.length > 0 && yes.length > Math.floor((yes.length + no.length) / 2);
  }

  protected override isSettled(ballot: Ballot, asked: number): boolean {
    return heard(ballot) === asked;
  }
}

/** Decided only by a majority for or against: two halves that block each other are neither. */
class NeverSettles extends RedLock {
  protected override isSettled(ballot: Ballot): boolean {
    return this.isWon(ballot) || ballot.no.length >= this.quorum();
  }
}

/** In turn, and no further than the majority: the loss of one copy is the loss of the lock. */
class StopsAtQuorum extends RedLock {
  protected override asksOn(): boolean {
    return false;
  }
}

export const voteBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    id: 'seed-literal-quorum',
    mutation: 'asks for more than N/2+1 votes instead of N/2+1',
    source: 'Redis documentation, Distributed Locks with Redis: N/2+1 are enough',
    caughtBy: ['majority-suffices', 'liveness', 'coverage'],
    needs: ['a minority of nodes down'],
    rarity: 'easy',
    classes: { lock: AsksForOneMore },
  },
  {
    id: 'seed-gap',
    mutation: 'exactly N/2+1 votes are neither success nor failure: nothing is released',
    source: 'Redis documentation, Distributed Locks with Redis: N/2+1 are enough',
    caughtBy: ['majority-suffices', 'no-forgotten-orphan'],
    needs: ['two nodes of five down'],
    rarity: 'easy',
    classes: { lock: LeavesAGap },
  },
  {
    id: 'half-is-enough',
    mutation: 'takes floor(N/2) votes for a majority',
    source: 'classic',
    caughtBy: ['mutual-exclusion-belief', 'mutual-exclusion-grant', 'validity-at-return'],
    needs: ['contention'],
    rarity: 'easy',
    classes: { lock: HalfIsEnough },
  },
  {
    id: 'quorum-of-reachable',
    mutation: 'counts the majority of the nodes that answered',
    source: 'SPSCommerce/redlock-py#6',
    caughtBy: ['mutual-exclusion-belief', 'mutual-exclusion-grant', 'validity-at-return'],
    needs: ['partition'],
    rarity: 'medium',
    classes: { lock: QuorumOfReachable },
  },
  {
    id: 'never-settles',
    mutation: 'waits for a majority for or against, which an even number of nodes may never give',
    source: 'redlock 5.0.0-beta.2: a promise that is pending for ever',
    caughtBy: ['liveness', 'as-told'],
    needs: ['four nodes, two votes each'],
    rarity: 'easy',
    classes: { lock: NeverSettles },
  },
  {
    id: 'stops-at-quorum',
    mutation: 'asks in turn and stops at a bare majority',
    source: 'go-redsync/redsync#186, redisson/redisson#1445',
    caughtBy: ['mutual-exclusion-grant', 'mutual-exclusion-belief', 'belief-within-grant'],
    needs: ['contact: sequential', 'one node that loses its copy'],
    rarity: 'medium',
    classes: { lock: StopsAtQuorum },
  },
];
