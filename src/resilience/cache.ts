// Not lru-cache: simulations compare eviction policies, and `explore` snapshots the cache's fields.
import { FrequencySketch } from './frequency-sketch.ts';

/** How libraries use a cache when nobody says anything, in the words of `protocol: tiers`. */
export const CACHE_PRESETS = {
  /**
   * Spring 6, @Cacheable and @CacheEvict with ConcurrentMapCacheManager: entries stay until they are evicted, after the write
   * (`beforeInvocation` false); null is one (`allowNullValues` true); callers who miss together all ask (`sync` false).
   */
  spring: { ttl: '0s', absent: '60m', coalesce: false, onWrite: 'delete-after', evicts: 'lru' },
  /** Caffeine 3, `Caffeine.newBuilder().build(loader)`: entries stay; null is none; one caller loads a key for all. */
  caffeine: {
    ttl: '0s',
    absent: '0s',
    coalesce: true,
    onWrite: 'delete-after',
    evicts: 'tiny-lfu',
  },
} as const;

/** Who goes when there is no room: the longest unused; nobody, and new entries are refused; or whoever is wanted less often. */
export const EVICTIONS = ['lru', 'nothing', 'tiny-lfu'] as const;
/**
 * What a full `Cache` evicts: the least recently used entry (`lru`), the less frequently used entry
 * (`tiny-lfu`), or `nothing`, which rejects new entries.
 */
export type Eviction = (typeof EVICTIONS)[number];

/** The capacity, eviction policy and lease time of a `Cache`. */
export interface CacheOptions {
  /** Infinity: any number. */
  readonly maxEntries: number;
  /** Default: `lru`. */
  readonly evicts?: Eviction;
  /** Who has a lease and does not use it for so long has lost it. */
  readonly leaseUs: number;
}

interface Entry<Value> {
  readonly value: Value;
  readonly expiresUs: number;
}

/** Of entries that are full: how many are looked at for one whose time is over, as by Redis. */
const LOOKED_AT = 20;

/**
 * A key-value cache with expiry and leases. A lease permits its holder to fill a missing key. A
 * write or delete of the key cancels the lease, so a stale read cannot refill the cache.
 */
export class Cache<Value> {
  hits = 0;
  misses = 0;
  evictions = 0;
  readonly #options: CacheOptions;
  readonly #nowUs: () => number;
  /** The longest unused first. */
  readonly #entries = new Map<string, Entry<Value>>();
  readonly #leases = new Map<string, { readonly number: number; readonly untilUs: number }>();
  readonly #wanted: FrequencySketch | null;
  #lastLease = 0;

  constructor(options: CacheOptions, nowUs: () => number) {
    this.#options = options;
    this.#nowUs = nowUs;
    const { evicts, maxEntries } = options;
    this.#wanted =
      evicts === 'tiny-lfu' && maxEntries < Infinity ? new FrequencySketch(maxEntries) : null;
  }

  get size(): number {
    return this.#entries.size;
  }

  /** Undefined: there is none, or its time is over. */
  get(key: string): Value | undefined {
    this.#wanted?.add(key);
    const entry = this.#entries.get(key);
    if (entry === undefined || this.isOver(entry.expiresUs)) {
      this.misses += 1;
      return undefined;
    }
    this.hits += 1;
    // Where nobody has to go, it does not matter who would.
    if (this.#options.maxEntries < Infinity) this.touch(key, entry);
    return entry.value;
  }

  protected isOver(expiresUs: number): boolean {
    return expiresUs <= this.#nowUs();
  }

  /** It is the last to go now. */
  protected touch(key: string, entry: Entry<Value>): void {
    this.#entries.delete(key);
    this.#entries.set(key, entry);
  }

  /** False: there was no room for it. */
  set(key: string, value: Value, ttlUs: number): boolean {
    this.delete(key);
    if (this.#entries.size >= this.#options.maxEntries && !this.#makesRoomFor(key)) return false;
    this.#entries.set(key, { value, expiresUs: this.#nowUs() + ttlUs });
    return true;
  }

  #makesRoomFor(key: string): boolean {
    const [oldest] = this.#entries.keys();
    const goes = this.#options.evicts === 'nothing' ? this.#expired() : oldest!;
    if (goes === undefined) return false;
    if (this.#wanted !== null && this.#wanted.of(key) <= this.#wanted.of(goes)) return false;
    this.#entries.delete(goes);
    this.evictions += 1;
    return true;
  }

  #expired(): string | undefined {
    const nowUs = this.#nowUs();
    let left = LOOKED_AT;
    for (const [key, { expiresUs }] of this.#entries) {
      if (expiresUs <= nowUs) return key;
      left -= 1;
      if (left === 0) return undefined;
    }
    return undefined;
  }

  delete(key: string): void {
    this.#entries.delete(key);
    this.endLease(key);
  }

  /** Whoever has leave to fill the key in has read what was there before. */
  protected endLease(key: string): void {
    this.#leases.delete(key);
  }

  /** For the first who misses a key; null: somebody else is filling it in. */
  lease(key: string): number | null {
    const nowUs = this.#nowUs();
    if ((this.#leases.get(key)?.untilUs ?? -1) > nowUs) return null;
    this.#lastLease += 1;
    this.#leases.set(key, { number: this.#lastLease, untilUs: nowUs + this.#options.leaseUs });
    return this.#lastLease;
  }

  /** False: the lease is void, and the value may be an old one; or there was no room. */
  fill(key: string, value: Value, ttlUs: number, lease: number): boolean {
    return this.#leases.get(key)?.number === lease && this.set(key, value, ttlUs);
  }
}
