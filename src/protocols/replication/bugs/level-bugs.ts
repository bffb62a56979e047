import type { PlantedBug } from '../../kit/protocol.ts';
import { StoreClient } from '../client.ts';
import type { Position, Seen } from '../messages.ts';
import type { StoreClasses } from '../node.ts';
import type { Version } from '../quorum/stored.ts';
import { VersionClock } from '../quorum/version-clock.ts';
import type { Change } from '../regions/messages.ts';
import { RegionNode } from '../regions/region-node.ts';

/** Acts like a store buffer: histories stay causal and keep every session guarantee. */
class WriteTokenPerKey extends StoreClient {
  readonly #written = new Map<string, Position>();

  protected override getToken(key: string): Seen | null {
    const [read, written] = [super.getToken(key), this.#written.get(key)];
    return written !== undefined && written.length > (read?.length ?? 0) ? written : read;
  }

  protected override keepToken(seen: Seen | null, writtenKey: string | null): void {
    if (seen === null) this.#written.clear();
    if (seen !== null && writtenKey !== null) this.#written.set(writtenKey, seen as Position);
    else super.keepToken(seen, writtenKey);
  }
}

class WaitsForOwnReplica extends StoreClient {
  protected override leavesSilentReplica(): boolean {
    return false;
  }
}

class StaysWithSilentPrimary extends StoreClient {
  protected override leavesSilentPrimary(): boolean {
    return false;
  }
}

class OmitsDependencies extends RegionNode {
  protected override listDependencies(): null {
    return null;
  }
}

class RegionIgnoresToken extends RegionNode {
  protected override hasSession(): boolean {
    return true;
  }
}

class WallClockVersions extends RegionNode {
  readonly #wallClock = new VersionClock(this.env, 'wall');

  protected override createVersion(): Version {
    return this.#wallClock.next();
  }
}

class LastArrivalWins extends RegionNode {
  protected override mergeValue(change: Change): void {
    if (change.adds === null) this.records.delete(change.stored.key);
    super.mergeValue(change);
  }
}

class TombstoneAlwaysWins extends RegionNode {
  protected override mergeValue(change: Change): void {
    if (change.stored.isDeleted) this.records.delete(change.stored.key);
    super.mergeValue(change);
  }
}

class KeepsAppliedChanges extends RegionNode {
  protected override dropBuffered(): void {}
}

const SEQUENTIAL = {
  writes: 'primary',
  reads: 'session',
  acknowledge: 'majority',
  primaryShows: 'acknowledged',
  copiesShow: 'acknowledged',
};
const CAUSAL = { writes: 'regions', causal: true };
const CAUSAL_LEVELS = ['causal-convergence', 'weak-causal'];

/** Bugs of sequential and causal stores, most of which violate no invariant of the replicas. */
export const levelBugs: readonly PlantedBug<StoreClasses>[] = [
  {
    id: 'write-token-per-key',
    mutation: 'A write advances the session token only for its own key.',
    source: 'Attiya & Welch 1994',
    caughtBy: ['sequential'],
    needs: ['two clients that each write one key and read the other'],
    rarity: 'easy',
    setup: { config: { ...SEQUENTIAL, shipEvery: '50ms' } },
    classes: { client: WriteTokenPerKey },
  },
  {
    id: 'waits-for-own-replica',
    mutation: 'A session read never falls back to the primary if its replica is down.',
    source: 'a bug that this implementation had',
    caughtBy: ['liveness'],
    needs: ['a replica that stays down'],
    rarity: 'hard',
    setup: { config: SEQUENTIAL, byScript: true },
    classes: { client: WaitsForOwnReplica },
  },
  {
    id: 'stays-with-silent-primary',
    mutation: 'A client keeps writing to a primary that never responds.',
    source: 'a bug that this implementation had',
    caughtBy: ['liveness'],
    needs: ['an isolated primary whose clock has stopped'],
    rarity: 'hard',
    setup: { config: SEQUENTIAL, byScript: true },
    classes: { client: StaysWithSilentPrimary },
  },
  {
    id: 'omits-dependencies',
    mutation: 'A region sends its changes in order, but without their dependencies.',
    source: 'Lloyd et al. 2011 (COPS)',
    caughtBy: CAUSAL_LEVELS,
    needs: ['a slow link between two of three regions'],
    rarity: 'medium',
    setup: {
      config: CAUSAL,
      faults: [{ id: 'slow', at: '100ms', kind: 'messages', from: 'n1', to: 'n3', delay: '300ms' }],
    },
    classes: { region: OmitsDependencies },
  },
  {
    id: 'region-ignores-token',
    mutation: 'A region serves a client that has seen changes which it lacks.',
    source: 'Terry et al. 1994, session guarantees',
    caughtBy: CAUSAL_LEVELS,
    needs: ['a client that changes regions'],
    rarity: 'easy',
    setup: { config: { ...CAUSAL, homes: true } },
    classes: { region: RegionIgnoresToken },
  },
  {
    id: 'wall-clock-versions',
    mutation:
      'A region takes versions from its wall clock, so a write can lose to one that it depends on.',
    source: 'Lamport 1978',
    caughtBy: CAUSAL_LEVELS,
    needs: ['clock skew'],
    rarity: 'medium',
    setup: { config: CAUSAL },
    classes: { region: WallClockVersions },
  },
  {
    id: 'last-arrival-wins',
    mutation: 'Of two concurrent writes, a region keeps the one that arrives last.',
    source: 'Lloyd et al. 2011 (COPS), convergent conflict handling',
    caughtBy: ['causal-convergence', 'copies-agree'],
    needs: ['concurrent writes to one key'],
    rarity: 'easy',
    setup: { config: CAUSAL },
    classes: { region: LastArrivalWins },
  },
  {
    id: 'tombstone-always-wins',
    mutation: 'A region lets a deletion replace a newer write.',
    source: 'github.com/weaviate/weaviate/issues/12361',
    caughtBy: ['copies-agree', ...CAUSAL_LEVELS],
    needs: ['a deletion and a concurrent write to one key'],
    rarity: 'easy',
    setup: { config: CAUSAL },
    classes: { region: TombstoneAlwaysWins },
  },
  {
    id: 'keeps-applied-changes',
    mutation: 'A region keeps changes in its buffer after it has applied them.',
    source: 'classic',
    caughtBy: ['state-bounded'],
    needs: ['a write'],
    rarity: 'easy',
    setup: { config: CAUSAL },
    classes: { region: KeepsAppliedChanges },
  },
];
