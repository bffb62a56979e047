import type { Ballot } from '../client/quorum-call.ts';
import { RedLock } from '../client/redlock.ts';
import { countResponses } from '../client/rules.ts';
import type { RedlockClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class RequiresOneMoreVote extends RedLock {
  protected override quorum(): number {
    return super.quorum() + 1;
  }
}

/**
 * Succeeds with more than N/2+1 votes and fails with fewer, but does neither with exactly N/2+1.
 */
class LeavesAGap extends RedLock {
  #votes = 0;

  protected override isWon({ yes }: Ballot): boolean {
    this.#votes = yes.length;
    return this.#votes > this.quorum();
  }

  protected override isSettled(ballot: Ballot, contacted: number): boolean {
    return countResponses(ballot) === contacted;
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

  protected override isSettled(ballot: Ballot, contacted: number): boolean {
    return countResponses(ballot) === contacted;
  }
}

/** Waits for a majority for or against, so an even split never completes. */
class NeverSettles extends RedLock {
  protected override isSettled(ballot: Ballot): boolean {
    return this.isWon(ballot) || ballot.no.length >= this.quorum();
  }
}

/**
 * Contacts the nodes sequentially and stops at a majority, so losing one node's key loses the lock.
 */
class StopsAtQuorum extends RedLock {
  protected override shouldContactNext(): boolean {
    return false;
  }
}

export const voteBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    id: 'seed-literal-quorum',
    mutation: 'requires more than N/2+1 votes instead of N/2+1',
    source: 'Redis documentation, Distributed Locks with Redis: N/2+1 are enough',
    caughtBy: ['majority-suffices', 'liveness', 'coverage'],
    needs: ['a minority of nodes down'],
    rarity: 'easy',
    classes: { lock: RequiresOneMoreVote },
  },
  {
    id: 'seed-gap',
    mutation: 'treats exactly N/2+1 votes as neither success nor failure, and releases nothing',
    source: 'Redis documentation, Distributed Locks with Redis: N/2+1 are enough',
    caughtBy: ['majority-suffices', 'no-forgotten-orphan'],
    needs: ['two nodes of five down'],
    rarity: 'easy',
    classes: { lock: LeavesAGap },
  },
  {
    id: 'half-is-enough',
    mutation: 'treats floor(N/2) votes as a majority',
    source: 'classic',
    caughtBy: ['mutual-exclusion-belief', 'mutual-exclusion-grant', 'validity-at-return'],
    needs: ['contention'],
    rarity: 'easy',
    classes: { lock: HalfIsEnough },
  },
  {
    id: 'quorum-of-reachable',
    mutation: 'requires only a majority of the nodes that responded',
    source: 'SPSCommerce/redlock-py#6',
    caughtBy: ['mutual-exclusion-belief', 'mutual-exclusion-grant', 'validity-at-return'],
    needs: ['partition'],
    rarity: 'medium',
    classes: { lock: QuorumOfReachable },
  },
  {
    id: 'never-settles',
    mutation:
      'waits for a majority for or against, which an even number of nodes may never produce',
    source: 'redlock 5.0.0-beta.2: a promise that never settles',
    caughtBy: ['liveness', 'expectations-met'],
    needs: ['four nodes, two votes each'],
    rarity: 'easy',
    classes: { lock: NeverSettles },
  },
  {
    id: 'stops-at-quorum',
    mutation: 'contacts the nodes sequentially and stops at a bare majority',
    source: 'go-redsync/redsync#186, redisson/redisson#1445',
    caughtBy: ['mutual-exclusion-grant', 'mutual-exclusion-belief', 'belief-within-grant'],
    needs: ['contact: sequential', 'one node that loses its key'],
    rarity: 'medium',
    classes: { lock: StopsAtQuorum },
  },
];
