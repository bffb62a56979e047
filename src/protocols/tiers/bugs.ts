import { hashKey } from '../../util/index.ts';
import type { PlantedBug } from '../kit/protocol.ts';
import { CacheAside } from './cache-aside.ts';
import { CacheServer } from './cache-server.ts';
import { Caller, type Target } from './caller.ts';
import { Database } from './database.ts';
import { GrowingDatabase, type Migration } from './growing-database.ts';
import type { Put, Write } from './messages.ts';
import { Queue } from './queue.ts';
import { Service } from './service.ts';

export interface TierClasses {
  readonly cache: typeof CacheServer;
  readonly cacheAside: typeof CacheAside;
  readonly caller: typeof Caller;
  readonly database: typeof Database;
  readonly growing: typeof GrowingDatabase;
  readonly queue: typeof Queue;
  readonly service: typeof Service;
}

export const CORRECT: TierClasses = {
  cache: CacheServer,
  cacheAside: CacheAside,
  caller: Caller,
  database: Database,
  growing: GrowingDatabase,
  queue: Queue,
  service: Service,
};

class WritesAgain extends Database {
  protected override hasWritten(): boolean {
    return false;
  }
}

class FillsWithoutLease extends CacheServer {
  protected override put({ key, entry, ttlUs }: Put): boolean {
    return this.cache.set(key, entry, ttlUs);
  }
}

class BeginsEmpty extends Queue {
  protected override selectRedeliveries(): readonly Write[] {
    return [];
  }
}

class ServesBeforeFetching extends GrowingDatabase {
  protected override isFetched(): boolean {
    return true;
  }
}

class IgnoresPartitionKey extends Queue {
  protected override getPartition({ id }: Write): number {
    return hashKey(id);
  }
}

class ShedsEverything extends Service {
  protected override isEssential(): boolean {
    return false;
  }
}

class ServiceForgetsRejections extends Service {
  protected override admit(): boolean {
    return true;
  }
}

class DatabaseForgetsRejections extends Database {
  protected override admit(): boolean {
    return true;
  }
}

class ReusesLeaseNumbers extends CacheServer {
  protected override getLeaseOffset(): number {
    return 0;
  }
}

class ExecutesDuplicates extends ServiceForgetsRejections {
  protected override isNew(): boolean {
    return true;
  }
}

class MigratesInTwoFiles extends GrowingDatabase {
  protected override persistMigration({ key, value, ids }: Migration): void {
    for (const id of ids) this.persist({ key, value, id });
    super.persistMigration({ key, value, ids: [] });
  }
}

class FlushDropsLaterWrite extends CacheAside {
  protected override selectFlushed(dirty: readonly string[]): readonly string[] {
    return dirty;
  }
}

class TakesFirstValue extends Caller {
  protected override findOwner(): null {
    return null;
  }
}

class HedgesToOtherShard extends Caller {
  protected override findHedgeServer(server: number, { servers }: Target): number {
    return (server + 1) % servers.length;
  }
}

class FanOutMovesKeys extends GrowingDatabase {
  protected override needsOwnership(): boolean {
    return true;
  }
}

/** Each bug overrides one rule of the correct code. */
export const bugs: readonly PlantedBug<TierClasses>[] = [
  {
    id: 'writes-again',
    mutation: 'A database executes a write again when its caller retries after a timeout.',
    source: 'classic: retries without an idempotency key',
    caughtBy: ['linearizable'],
    needs: ['a lost response, and a later write to the same key'],
    rarity: 'easy',
    setup: {
      serverNames: ['shop', 'db'],
      config: { tiers: { shop: { asks: { db: { attempts: 3, timeout: '50ms' } } } } },
      faults: [
        { id: 'lost', at: '0ms', kind: 'messages', from: 'db', to: 'shop', drop: '30%', for: '3s' },
      ],
    },
    classes: { database: WritesAgain },
  },
  {
    id: 'fills-without-leave',
    mutation:
      'A cache accepts a fill without checking its lease, even if the key was written after the read.',
    source: 'Nishtala et al. 2013 (Scaling Memcache at Facebook), §3.2.1',
    caughtBy: ['linearizable'],
    needs: ['a database read that a write overtakes'],
    rarity: 'medium',
    setup: {
      serverNames: ['shop', 'redis', 'db'],
      config: {
        tiers: { shop: { asks: { db: {} }, cache: { at: 'redis', ttl: '1s', lease: true } } },
      },
      faults: [],
    },
    classes: { cache: FillsWithoutLease },
  },
  {
    id: 'begins-empty',
    mutation: 'A queue loses its undelivered writes when it restarts.',
    source: 'classic: an in-memory queue',
    caughtBy: ['promises-kept', 'kept-order'],
    needs: ['a crash of the queue while writes are waiting'],
    rarity: 'easy',
    setup: {
      serverNames: ['shop', 'queue', 'db'],
      config: {
        tiers: { shop: { asks: { queue: {} } }, queue: { consumers: 1, asks: { db: {} } } },
      },
      faults: [
        { id: 'slow', at: '500ms', kind: 'kill', target: 'db', for: '1s' },
        { id: 'dies', at: '1s', kind: 'kill', target: 'queue', for: '200ms' },
      ],
    },
    classes: { queue: BeginsEmpty },
  },
  {
    id: 'serves-before-it-has',
    mutation: 'A new database serves its keys before fetching them from their previous server.',
    source: 'classic: resharding without copying the data',
    caughtBy: ['linearizable'],
    needs: ['a key that was written before it moved'],
    rarity: 'easy',
    setup: {
      serverNames: ['shop', 'db1', 'db2'],
      config: {
        tiers: {
          shop: { asks: { db: {} } },
          db: { servers: ['db1'], grows: { by: ['db2'], at: '1s' } },
        },
      },
      faults: [],
    },
    classes: { growing: ServesBeforeFetching },
  },
  {
    id: 'takes-any-line',
    mutation:
      'A queue assigns each write to any consumer, even if another one is processing the same key.',
    source: 'classic: messages without a partition key',
    caughtBy: ['kept-order'],
    needs: ['two concurrent writes to one key'],
    rarity: 'easy',
    setup: {
      serverNames: ['shop', 'queue', 'db'],
      config: {
        tiers: { shop: { asks: { queue: {} } }, queue: { consumers: 4, asks: { db: {} } } },
      },
    },
    classes: { queue: IgnoresPartitionKey },
  },
  {
    id: 'leaves-out-everything',
    mutation: 'A degraded service rejects essential requests along with the others.',
    source: 'classic: degradation without request priorities',
    caughtBy: ['essentials-served'],
    needs: ['a database that fails'],
    rarity: 'easy',
    setup: {
      serverNames: ['shop', 'db'],
      config: {
        tiers: {
          shop: { asks: { db: { timeout: '50ms' } }, levels: { essential: ['x'], minCalls: 5 } },
        },
      },
      faults: [{ id: 'dead', at: '500ms', kind: 'kill', target: 'db', for: '2s' }],
      // On lossy links the failures never stop, so the service stays degraded.
      breaks: ['liveness'],
    },
    classes: { service: ShedsEverything },
  },
  {
    id: 'takes-copies-for-new',
    mutation: 'A service executes a request again if the network duplicates it.',
    source: 'classic',
    caughtBy: ['one-fate', 'linearizable'],
    needs: ['duplicated messages'],
    rarity: 'easy',
    classes: { service: ExecutesDuplicates },
  },
  {
    id: 'service-forgets-rejections',
    mutation: 'A restarted service executes a late copy of a write that it had rejected.',
    source: 'a bug that this implementation had',
    caughtBy: ['linearizable'],
    needs: ['a rejected write', 'a copy of it that arrives after a restart'],
    rarity: 'easy',
    setup: {
      serverNames: ['shop', 'db'],
      config: { tiers: { shop: { asks: { db: {} }, threads: 1, queue: 0 } } },
      faults: [
        {
          id: 'copies',
          at: '0s',
          kind: 'late',
          from: 'clients',
          duplicate: '30%',
          delay: '1s',
          for: '1s',
        },
        { id: 'restart', at: '1s', kind: 'kill', target: 'shop', for: '10ms' },
      ],
    },
    classes: { service: ServiceForgetsRejections },
  },
  {
    id: 'database-forgets-rejections',
    mutation: 'A database executes a late copy of a write that it had rejected.',
    source: 'a bug that this implementation had',
    caughtBy: ['linearizable'],
    needs: ['a write that is rejected during recovery', 'a late copy of it'],
    rarity: 'easy',
    setup: {
      serverNames: ['shop', 'db'],
      config: { tiers: { shop: { asks: { db: { timeout: '50ms' } } } } },
      faults: [
        { id: 'copies', at: '0s', kind: 'late', types: ['Write'], duplicate: '100%', delay: '1s' },
        { id: 'slow', at: '900ms', kind: 'stalled-disk', target: 'db', for: '500ms' },
        { id: 'restart', at: '1s', kind: 'kill', target: 'db', for: '10ms' },
      ],
    },
    classes: { database: DatabaseForgetsRejections },
  },
  {
    id: 'reuses-lease-numbers',
    mutation:
      'A restarted cache numbers its leases from 1 again, so it accepts a late, stale fill.',
    source: 'a bug that this implementation had',
    caughtBy: ['linearizable'],
    needs: ['a fill that arrives after a restart of the cache, during a lease with its number'],
    rarity: 'medium',
    setup: {
      serverNames: ['shop', 'redis', 'db'],
      config: {
        tiers: { shop: { asks: { db: {} }, cache: { at: 'redis', ttl: '1s', lease: true } } },
      },
      faults: [
        {
          id: 'copies',
          at: '0s',
          kind: 'late',
          types: ['Set'],
          duplicate: '100%',
          delay: ['300ms', '400ms'],
        },
        ...[1, 2, 3, 4, 5, 6, 7, 8].map((nth) => ({
          id: `restart${nth}`,
          at: `${nth * 350}ms`,
          kind: 'kill',
          target: 'redis',
          for: '1ms',
        })),
      ],
    },
    classes: { cache: ReusesLeaseNumbers },
  },
  {
    id: 'migration-in-two-files',
    mutation:
      'A new shard stores a migrated row and the fact that it has migrated in separate files.',
    source: 'a bug that this implementation had',
    caughtBy: ['linearizable'],
    needs: ['a power loss during a migration'],
    rarity: 'hard',
    setup: { byScript: true },
    classes: { growing: MigratesInTwoFiles },
  },
  {
    id: 'flush-drops-later-write',
    mutation: 'A write-behind cache takes a write that arrives during a flush for flushed.',
    source: 'a bug that this implementation had',
    caughtBy: ['linearizable'],
    needs: ['a write during a flush', 'a read after the entry has expired'],
    rarity: 'hard',
    setup: { byScript: true },
    classes: { cacheAside: FlushDropsLaterWrite },
  },
  {
    id: 'fan-out-takes-first-value',
    mutation:
      "A read of all shards returns the value of the first to respond, not that of the key's shard.",
    source: 'a bug that this implementation had',
    caughtBy: ['linearizable'],
    needs: ['everyone: true'],
    rarity: 'easy',
    setup: {
      serverNames: ['shop', 'db1', 'db2'],
      config: {
        tiers: { shop: { asks: { db: { everyone: true } } }, db: { servers: ['db1', 'db2'] } },
      },
      faults: [],
    },
    classes: { caller: TakesFirstValue },
  },
  {
    id: 'hedges-to-other-shard',
    mutation: 'A read of all shards hedges the request to a slow shard with one to the next shard.',
    source: 'a bug that this implementation had',
    caughtBy: ['linearizable'],
    needs: ['everyone: true', 'hedgeAfter', "a slow response from the key's shard"],
    rarity: 'medium',
    setup: { byScript: true },
    classes: { caller: HedgesToOtherShard },
  },
  {
    id: 'fan-out-moves-keys',
    mutation: 'In a read of all shards, each shard takes the key over from its owner.',
    source: 'a bug that this implementation had',
    caughtBy: ['liveness'],
    needs: ['everyone: true', 'grows'],
    rarity: 'easy',
    setup: { byScript: true },
    classes: { growing: FanOutMovesKeys },
  },
];
