import { Cache } from '../../resilience/cache.ts';
import type { Message, NodeEnv, NodeId, NodeProgram } from '../../sim/engine/env.ts';
import type { TierConfig } from './config.ts';
import type { CacheRequest, Done, Entry, Got, Put } from './messages.ts';

/** An unused lease expires after this time, so that another reader can take it. */
const LEASE_US = 10_000_000;
const DONE: Done = { type: 'Done', isKept: true };
const NO_ROOM: Done = { type: 'Done', isKept: false };

/**
 * An in-memory cache, either a separate server like Redis or memcached, or embedded in a service. A
 * crash loses its contents.
 */
export class CacheServer implements NodeProgram {
  readonly #env: NodeEnv;
  protected readonly cache: Cache<Entry>;

  constructor(env: NodeEnv, { entries, evicts }: TierConfig) {
    this.#env = env;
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

  onMessage(from: NodeId, message: Message, replyTo: number): void {
    this.#env.reply(from, replyTo, this.handle(message as CacheRequest));
  }

  handle(request: CacheRequest): Got | Done {
    const { cache } = this;
    const { key } = request;
    switch (request.type) {
      case 'Get': {
        const entry = cache.get(key) ?? null;
        const lease = entry === null && request.lease ? cache.lease(key) : null;
        return { type: 'Got', entry, lease };
      }
      case 'Set':
        return this.put(request) ? DONE : NO_ROOM;
      case 'Delete':
        cache.delete(key);
        return DONE;
    }
  }

  /** A fill with a lease fails if a write or delete has invalidated that lease. */
  protected put({ key, entry, ttlUs, lease }: Put): boolean {
    return lease === null
      ? this.cache.set(key, entry, ttlUs)
      : this.cache.fill(key, entry, ttlUs, lease);
  }
}
