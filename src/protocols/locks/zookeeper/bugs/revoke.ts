import { LockRecipe } from '../client/lock-recipe.ts';
import type { Contender } from '../client/recipe.ts';
import type { ZookeeperClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class RevokedHolderContinues extends LockRecipe {
  /** The listener releases the lock without notifying the code that is working under it. */
  protected override onRevocationRequested(contender: Contender): void {
    this.env.spawn(this.leave(contender, () => undefined));
  }
}

class RevokesThePredecessor extends LockRecipe {
  protected override holdersBefore(queue: readonly string[], position: number): readonly string[] {
    return queue.filter((_, index) => index === position - 1);
  }
}

const REVOKED = { lock: 'read-write', fence: 'none', checkBelief: false, revokeAfter: '20ms' };

/** Bugs in revocable locks. */
export const revokeBugs: readonly PlantedBug<ZookeeperClasses>[] = [
  {
    id: 'asked-holder-works-on',
    mutation: 'on a revocation request, the holder deletes its znode immediately and keeps working',
    source: 'apache/curator, RevocationListener: the listener runs concurrently with the holder',
    caughtBy: [
      'mutual-exclusion-effect',
      'mutual-exclusion-belief',
      'mutual-exclusion-grant',
      'no-lost-update',
    ],
    needs: ['a hold longer than revokeAfter'],
    rarity: 'easy',
    classes: { recipe: RevokedHolderContinues },
    setup: { config: REVOKED },
  },
  {
    id: 'asks-the-predecessor',
    mutation: 'sends the revocation request to its predecessor, which may also be waiting',
    source:
      "apache/curator, Revoker: the target is a participant's path, whether or not it holds the lock",
    caughtBy: ['only-holders-are-asked'],
    needs: ['three contenders'],
    rarity: 'easy',
    classes: { recipe: RevokesThePredecessor },
    setup: { config: REVOKED },
  },
];
