import { Cache } from '../../resilience/index.ts';
import type { Message, NodeEnv, NodeId, NodeProgram, Task } from '../../sim/index.ts';
import type { TierConfig } from './config.ts';
import type { CacheRequest, Done, Entry, Got, Put } from './messages.ts';
import type { TiersMonitor } from './monitor.ts';

/** The time after which another reader can take the lease of a holder that has crashed. */
const LEASE_US = 10_000_000;
const LEASES_PER_INCARNATION = 2 ** 32;
const DONE: Done = { type: 'Done', isKept: true };
const NO_ROOM: Done = { type: 'Done', isKept: false };

/**
 * An in-memory cache, either a separate server like Redis or memcached, or embedded in a service. A
 * crash loses its contents.
 */
export class CacheServer implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #sweepEveryUs: number;
  readonly #monitor: TiersMonitor | null;
  protected readonly cache: Cache<Entry>;

  constructor(
    env: NodeEnv,
    { entries, evicts, sweepEveryUs }: TierConfig,
    monitor: TiersMonitor | null,
  ) {
    this.#env = env;
    this.#sweepEveryUs = sweepEveryUs;
    this.#monitor = monitor;
    const maxEntries = entries === 0 ? Infinity : entries;
    this.cache = new Cache({ maxEntries, evicts, leaseUs: LEASE_US }, () => env.monotonicUs());
  }

  get role(): string {
    return 'cache';
  }

  describe(): unknown {
    const { size, hits, misses, evictions } = this.cache;
    return { entries: size, hits, misses, evictions };
  }

  onStart(): void {
    if (this.#sweepEveryUs > 0) this.#env.spawn(this.#sweepPeriodically());
  }

  /** Without sweeps, an expired entry stays in memory until it is replaced or evicted. */
  *#sweepPeriodically(): Task {
    for (;;) {
      yield* this.#env.sleep(this.#sweepEveryUs);
      const scanned = this.cache.size;
      const removed = this.cache.sweep();
      this.#monitor?.caches.swept(scanned, removed);
    }
  }

  onMessage(from: NodeId, message: Message, replyTo: number): void {
    this.#env.reply(from, replyTo, this.handle(message as CacheRequest));
  }

  handle(request: CacheRequest): Got | Done {
    const { cache } = this;
    const { key } = request;
    switch (request.type) {
      case 'Get': {
        const entry = cache.get(key) ?? null;
        if (entry === null && this.#monitor !== null && cache.hasExpired(key))
          this.#monitor.caches.expiredOnLookup += 1;
        const lease = entry === null && request.lease ? cache.lease(key) : null;
        return { type: 'Got', entry, lease: lease === null ? null : lease + this.getLeaseOffset() };
      }
      case 'Set': {
        const isKept = this.put(request);
        this.#monitor?.caches.stored(this.#env.id, cache);
        return isKept ? DONE : NO_ROOM;
      }
      case 'Delete':
        cache.delete(key);
        return DONE;
      case 'Release':
        cache.release(key, request.lease - this.getLeaseOffset());
        return DONE;
    }
  }

  /** Lease numbers never repeat, because a fill may arrive after a restart. */
  protected getLeaseOffset(): number {
    return (this.#env.incarnation - 1) * LEASES_PER_INCARNATION;
  }

  /** A fill with a lease fails if a write or delete has invalidated that lease. */
  protected put({ key, entry, ttlUs, lease }: Put): boolean {
    return lease === null
      ? this.cache.set(key, entry, ttlUs)
      : this.cache.fill(key, entry, ttlUs, lease - this.getLeaseOffset());
  }
}
