import type { Outcome, PlantedBug } from '../../kit/protocol.ts';
import type { StoreClasses } from '../node.ts';
import { StoreClient } from '../client.ts';
import type { Fetched } from '../quorum/messages.ts';
import { QuorumNode } from '../quorum/quorum-node.ts';
import { preferenceList } from '../quorum/ring.ts';
import type { Stored } from '../quorum/stored.ts';
import { repeatAt } from './primary-bugs.ts';

class ReadsTooFew extends QuorumNode {
  protected override readQuorum(): number {
    return this.config.copies - this.config.writeCopies;
  }
}

class DoesNotWriteBack extends QuorumNode {
  protected override mustWriteBack(): boolean {
    return false;
  }
}

class UsesNearestReplicas extends QuorumNode {
  protected override findReplicas(key: string) {
    const ring = preferenceList(key, this.servers);
    // Bug: each coordinator starts the replica list with itself, so two quorums may not intersect.
    const start = ring.indexOf(this.env.id);
    return [...ring.slice(start), ...ring.slice(0, start)].slice(0, this.config.copies);
  }
}

class ForgetsDeletionsAtOnce extends QuorumNode {
  protected override mayForget({ isDeleted }: { readonly isDeleted: boolean }): boolean {
    return isDeleted;
  }
}

class TimeoutIsFailure extends StoreClient {
  protected override outcome(outcome: Outcome): Outcome {
    return outcome.type === 'info' ? { type: 'fail', error: 'no answer in time' } : outcome;
  }
}

class CountsUnsyncedCopies extends QuorumNode {
  protected override isStable(): boolean {
    return true;
  }
}

class OldTombstoneWins extends QuorumNode {
  protected override resolve(found: readonly (Stored | null)[]): Stored | undefined {
    const newest = super.resolve(found);
    const tombstone = found.find((stored) => stored?.isDeleted);
    if (!tombstone || newest?.isDeleted !== false) return newest;
    return { ...tombstone, version: this.clock.next(newest.version.timeUs) };
  }
}

class TombstoneAgeFromVersion extends QuorumNode {
  protected override mayForget(stored: Stored): boolean {
    return stored.isDeleted && super.mayForget({ ...stored, deletedUs: stored.version.timeUs });
  }
}

class VersionsStartAgain extends QuorumNode {
  protected override findHighestTime(responses: readonly Fetched[]): number {
    return super.findHighestTime(responses.map((response) => ({ ...response, droppedUs: 0 })));
  }
}

const ABD = { writes: 'quorum', clock: 'asked', repair: 'before' };
/** Delays writes to two replicas, so that the others have each write long before them. */
const SLOW_WRITES = {
  id: 'slow',
  at: '100ms',
  kind: 'messages',
  types: ['Store'],
  to: ['n2', 'n3'],
  delay: '100ms',
};

export const quorumBugs: readonly PlantedBug<StoreClasses>[] = [
  {
    id: 'reads-too-few',
    mutation: 'Reads query only N - W replicas (R + W = N), which may miss the last write.',
    source: 'Dynamo §4.5',
    caughtBy: ['linearizable'],
    needs: ['nothing'],
    rarity: 'easy',
    setup: { config: ABD, faults: [SLOW_WRITES] },
    classes: { quorum: ReadsTooFew },
  },
  {
    id: 'does-not-write-back',
    mutation:
      'A read skips the write-back of a partially replicated value, so a later read can return the old one.',
    source: 'Attiya, Bar-Noy & Dolev 1995',
    caughtBy: ['linearizable'],
    needs: ['a read during a write'],
    rarity: 'medium',
    setup: { config: ABD, faults: [SLOW_WRITES] },
    classes: { quorum: DoesNotWriteBack },
  },
  {
    id: 'asks-whoever-is-near',
    mutation: 'A sloppy quorum is treated as a strict one, so two quorums may not intersect.',
    source: 'Dynamo §4.6',
    caughtBy: ['linearizable'],
    needs: ['more servers than replicas'],
    rarity: 'easy',
    setup: {
      config: { ...ABD, copies: 3 },
      serverNames: ['n1', 'n2', 'n3', 'n4', 'n5'],
      faults: [SLOW_WRITES],
    },
    classes: { quorum: UsesNearestReplicas },
  },
  {
    id: 'forgets-deletions-at-once',
    mutation: 'A replica drops a tombstone before the other replicas have seen the deletion.',
    source: 'cassandra.apache.org/doc: gc_grace_seconds',
    caughtBy: ['acknowledged-kept'],
    needs: ['a replica that missed the deletion'],
    rarity: 'medium',
    setup: {
      // Tombstones are collected every second, so at 5 s one replica has missed the last deletions.
      config: { writes: 'quorum', deletedKept: '2490ms', hintsKept: '0s' },
      faults: [{ id: 'away', at: '4400ms', kind: 'kill', target: 'n3', for: '600ms' }],
    },
    classes: { quorum: ForgetsDeletionsAtOnce },
  },
  {
    id: 'takes-silence-for-failure',
    mutation: 'A client reports a timed-out write as failed.',
    source: 'classic',
    caughtBy: ['linearizable'],
    needs: ['a lost response'],
    rarity: 'easy',
    setup: {
      config: ABD,
      faults: repeatAt(['1s', '2s', '3s'], { kind: 'kill', target: 'random 2', for: '300ms' }),
    },
    classes: { client: TimeoutIsFailure },
  },
  {
    id: 'read-counts-unsynced-copies',
    mutation: 'A read skips its write-back because of copies that are not yet synced.',
    source: 'a bug that this implementation had',
    caughtBy: ['linearizable'],
    needs: ['a read during the fsync of a write', 'a power loss'],
    rarity: 'hard',
    setup: { config: ABD, byScript: true },
    classes: { quorum: CountsUnsyncedCopies },
  },
  {
    id: 'old-tombstone-wins',
    mutation: 'Read repair prefers a tombstone to a newer write, and deletes the key again.',
    source: 'github.com/weaviate/weaviate/issues/12361',
    caughtBy: ['linearizable'],
    needs: ['a replica that has a deletion but not the next write'],
    rarity: 'easy',
    setup: { config: ABD, faults: [SLOW_WRITES] },
    classes: { quorum: OldTombstoneWins },
  },
  {
    id: 'tombstone-age-from-version',
    mutation: "A replica takes a tombstone's age from its version, although that is a counter.",
    source: 'a bug that this implementation had',
    caughtBy: ['acknowledged-kept', 'linearizable'],
    needs: ['a run that outlasts deletedKept', 'a replica that missed the deletion'],
    rarity: 'hard',
    setup: { config: ABD, byScript: true },
    classes: { quorum: TombstoneAgeFromVersion },
  },
  {
    id: 'versions-start-again',
    mutation: "Once a read quorum has dropped a tombstone, the key's versions start again from 1.",
    source: 'a bug that this implementation had',
    caughtBy: ['acknowledged-kept', 'linearizable'],
    needs: ['a write when only some replicas have dropped the tombstone'],
    rarity: 'hard',
    setup: { config: ABD, byScript: true },
    classes: { quorum: VersionsStartAgain },
  },
];
