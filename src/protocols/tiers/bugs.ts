import { keyNumber } from '../../resilience/key-number.ts';
import type { PlantedBug } from '../kit/protocol.ts';
import { CacheServer } from './cache-server.ts';
import { Database } from './database.ts';
import { GrowingDatabase } from './growing-database.ts';
import type { Put, Write } from './messages.ts';
import { Queue } from './queue.ts';
import { Service } from './service.ts';

export interface TierClasses {
  readonly cache: typeof CacheServer;
  readonly database: typeof Database;
  readonly growing: typeof GrowingDatabase;
  readonly queue: typeof Queue;
  readonly service: typeof Service;
}

export const CORRECT: TierClasses = {
  cache: CacheServer,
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

class FillsWithoutLeave extends CacheServer {
  protected override put({ key, entry, ttlUs }: Put): boolean {
    return this.cache.set(key, entry, ttlUs);
  }
}

class BeginsEmpty extends Queue {
  protected override promised(): readonly Write[] {
    return [];
  }
}

class ServesBeforeItHas extends GrowingDatabase {
  protected override isFetched(): boolean {
    return true;
  }
}

class TakesAnyLine extends Queue {
  protected override lineOf({ id }: Write): number {
    return keyNumber(id);
  }
}

class LeavesOutEverything extends Service {
  protected override isEssential(): boolean {
    return false;
  }
}

class TakesCopiesForNew extends Service {
  protected override isNew(): boolean {
    return true;
  }
}

/** Each bug overrides one rule of the correct code. */
export const bugs: readonly PlantedBug<TierClasses>[] = [
  {
    id: 'writes-again',
    mutation: 'A database carries out a write again that its caller repeats after silence.',
    source: 'classic: retries without an idempotency key',
    caughtBy: ['linearizable'],
    needs: ['a lost answer, and a later write of the same key'],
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
      'A cache takes a value from whoever brings it, also when the key was changed since it was read.',
    source: 'Nishtala et al. 2013 (Scaling Memcache at Facebook), §3.2.1',
    caughtBy: ['linearizable'],
    needs: ['a read of the data that a write overtakes'],
    rarity: 'medium',
    setup: {
      serverNames: ['shop', 'redis', 'db'],
      config: {
        tiers: { shop: { asks: { db: {} }, cache: { at: 'redis', ttl: '1s', lease: true } } },
      },
      faults: [],
    },
    classes: { cache: FillsWithoutLeave },
  },
  {
    id: 'begins-empty',
    mutation: 'A queue that is back after a crash forgets what it has still to pass on.',
    source: 'classic: a queue in memory',
    caughtBy: ['promises-kept', 'kept-order'],
    needs: ['the end of the queue while writes wait'],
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
    mutation:
      'A new database answers for its keys before it has fetched them from their old place.',
    source: 'classic: resharding without a copy',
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
    classes: { growing: ServesBeforeItHas },
  },
  {
    id: 'takes-any-line',
    mutation:
      'A queue gives the next write to any consumer, also when another one has the same key.',
    source: 'classic: messages without a partition key',
    caughtBy: ['kept-order'],
    needs: ['two writes of a key at once'],
    rarity: 'easy',
    setup: {
      serverNames: ['shop', 'queue', 'db'],
      config: {
        tiers: { shop: { asks: { queue: {} } }, queue: { consumers: 4, asks: { db: {} } } },
      },
    },
    classes: { queue: TakesAnyLine },
  },
  {
    id: 'leaves-out-everything',
    mutation: 'A service in trouble turns away the essential with the rest.',
    source: 'classic: degradation without classes of requests',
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
      // On links that lose messages the trouble does not end, and with it what is left out.
      breaks: ['liveness'],
    },
    classes: { service: LeavesOutEverything },
  },
  {
    id: 'takes-copies-for-new',
    mutation: 'A service does the work of a request again that the network brings twice.',
    source: 'classic',
    caughtBy: ['one-fate', 'linearizable'],
    needs: ['messages that arrive twice'],
    rarity: 'easy',
    classes: { service: TakesCopiesForNew },
  },
];
