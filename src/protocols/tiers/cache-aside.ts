import { BloomFilter } from '../../resilience/index.ts';
import type { Message, NodeEnv, Task } from '../../sim/index.ts';
import { keyName } from '../kit/key-value.ts';
import { CacheServer } from './cache-server.ts';
import type { CacheServers } from './cache-servers.ts';
import type { CacheSettings } from './cache-config.ts';
import { HitRateMarks } from './health-marks.ts';
import type { Rendezvous } from './rendezvous.ts';
import {
  type TierResponse,
  type CacheRequest,
  type Done,
  type Entry,
  type Got,
  type Write,
} from './messages.ts';
import type { TiersMonitor } from './monitor.ts';
import type { Source } from './service.ts';

interface CacheUse extends CacheSettings {
  /** The name of the tier that uses the cache. */
  readonly service: string;
  /** The keys of the workload, if it lists them by name. */
  readonly keyNames: readonly string[] | undefined;
}

const CACHE_TIMEOUT: Got = { type: 'Got', entry: null, lease: null };
const NOT_DONE: Done = { type: 'Done', isKept: false };
const ABSENT: TierResponse = {
  type: 'Answer',
  status: 'ok',
  value: null,
  exists: false,
  reason: null,
};
/** A TTL that is longer than any run. */
const FOREVER_US = Number.MAX_SAFE_INTEGER / 2;
/** The interval at which a reader without the lease polls for the key. */
const LEASE_POLL_US = 5_000;

/**
 * The cache-aside pattern. The service reads the cache, loads a missing key from the database, and
 * stores it in the cache. Writes can race with that sequence, so the `onWrite` policy determines
 * which values readers see.
 */
export class CacheAside implements Source {
  readonly #env: NodeEnv;
  readonly #data: Source;
  /** The remote cache servers, or an in-process cache. */
  readonly #cache: CacheServers | CacheServer;
  readonly #rendezvous: Rendezvous;
  readonly #use: CacheUse;
  readonly #monitor: TiersMonitor | null;
  readonly #hitRate: HitRateMarks;
  /**
   * The missing keys that are being loaded, each with the rendezvous at which other readers wait.
   */
  readonly #loading = new Map<string, number>();
  /** For write-behind, the dirty keys and the ids of the writes that have not been flushed. */
  readonly #dirty = new Map<string, string[]>();
  /** The keys that have a row, or null if there is no filter. */
  readonly #filter: BloomFilter | null;
  /** True once the filter contains all keys that existed at startup. */
  #isFilterLoaded = false;

  constructor(
    env: NodeEnv,
    data: Source,
    cacheBackend: CacheServers | CacheServer,
    use: CacheUse,
    rendezvous: Rendezvous,
    monitor: TiersMonitor | null,
  ) {
    this.#env = env;
    this.#data = data;
    this.#cache = cacheBackend;
    this.#use = use;
    this.#rendezvous = rendezvous;
    this.#monitor = monitor;
    this.#hitRate = new HitRateMarks(env);
    this.#filter = use.filter === null ? null : new BloomFilter(use.filter);
  }

  start(): void {
    if (this.#cache instanceof CacheServer) this.#cache.onStart();
    const { warmUp, filter } = this.#use;
    this.#readFirst(warmUp, (found) => {
      for (const [key, response] of found) this.#env.spawn(this.#put(key, response, null));
    });
    this.#readFirst(filter?.keys ?? 0, (found) => {
      for (const [key, { status, exists }] of found)
        if (exists || status !== 'ok') this.#filter!.add(key);
      this.#isFilterLoaded = true;
    });
  }

  /**
   * Reads the first `keys` keys of the workload with limited concurrency, and passes all results to
   * `then`.
   */
  #readFirst(keys: number, then: (found: ReadonlyMap<string, TierResponse>) => void): void {
    const concurrency = Math.min(keys, this.#use.warmUpConcurrency);
    const found = new Map<string, TierResponse>();
    const readFrom = function* (this: CacheAside, first: number): Task {
      for (let index = first; index < keys; index += concurrency) {
        this.#monitor?.warmsUp();
        const key = this.#use.keyNames?.[index] ?? keyName(index);
        const response = yield* this.#data.read(key, 'warm-up');
        if (response.status !== 'ok') this.#monitor?.caches.warmUpFailed();
        found.set(key, response);
      }
      if (found.size === keys) then(found);
    };
    for (let first = 0; first < concurrency; first += 1)
      this.#env.spawn(readFrom.call(this, first));
  }

  *read(key: string): Task<TierResponse> {
    if (this.#isFilterLoaded && !this.#filter!.mayHave(key)) return this.#count(ABSENT, 0);
    for (let lookups = 1; ; lookups += 1) {
      const got = yield* this.#callCache<Got>(
        { type: 'Get', key, lease: this.#use.lease },
        CACHE_TIMEOUT,
      );
      const { entry, lease } = got;
      // Later lookups only poll for the fill of the lease's holder.
      if (lookups === 1) {
        this.#monitor?.lookedUp(this.#env.id, entry !== null);
        this.#hitRate.record(entry !== null);
      }
      if (entry !== null) {
        this.#monitor?.caches.hit(this.#use.at!, this.#use.service);
        return this.#count({ type: 'Answer', status: 'ok', reason: null, ...entry }, lookups);
      }
      // An unresponsive cache grants no leases, so waiting for one is pointless.
      if (this.#use.lease && got === CACHE_TIMEOUT)
        return this.#count(yield* this.#data.read(key, 'miss'), lookups + 1);
      if (this.#use.lease && lease === null) yield* this.#env.sleep(LEASE_POLL_US);
      else if (this.#use.coalesce && this.#loading.has(key))
        return this.#count(yield* this.#joinLoad(key, lease), lookups);
      else return this.#count(yield* this.#fill(key, lease), lookups + 1);
    }
  }

  /** Counts the lookups of a read if they found no row, and returns its response. */
  #count(response: TierResponse, lookups: number): TierResponse {
    if (response.status === 'ok' && !response.exists) this.#monitor?.caches.foundAbsent(lookups);
    return response;
  }

  /** Waits for another reader's load, which cannot use this reader's lease. */
  *#joinLoad(key: string, lease: number | null): Task<TierResponse> {
    const response = yield* this.#rendezvous.waitFor(this.#loading.get(key)!);
    yield* this.#release(key, lease);
    return response;
  }

  /** Returns an unused lease, which would otherwise block the key's readers until it expires. */
  *#release(key: string, lease: number | null): Task {
    if (lease !== null) yield* this.#callCache({ type: 'Release', key, lease }, NOT_DONE);
  }

  /** Loads a key from the database, shares the result with coalesced readers, and caches it. */
  *#fill(key: string, lease: number | null): Task<TierResponse> {
    const rendezvousId = this.#use.coalesce ? this.#rendezvous.begin() : null;
    if (rendezvousId !== null) this.#loading.set(key, rendezvousId);
    const response = yield* this.#data.read(key, 'miss');
    if (rendezvousId !== null) {
      this.#loading.delete(key);
      this.#rendezvous.end(rendezvousId, response);
    }
    yield* this.#put(key, response, lease);
    return response;
  }

  *#put(key: string, response: TierResponse, lease: number | null): Task {
    const { status, value, exists } = response;
    if (status !== 'ok' || (!exists && this.#use.absentUs === 0)) {
      yield* this.#release(key, lease);
      return;
    }
    const entry: Entry = { value, exists };
    const ttlUs = exists ? this.#sampleTtlUs() : this.#use.absentUs;
    yield* this.#callCache({ type: 'Set', key, entry, ttlUs, lease }, NOT_DONE);
  }

  #sampleTtlUs(): number {
    const { ttlUs, jitter } = this.#use;
    if (ttlUs === 0) return FOREVER_US;
    const less = Math.floor(ttlUs * jitter);
    return less === 0 ? ttlUs : ttlUs - this.#env.random('ttl').below(less + 1);
  }

  *write(request: Write): Task<TierResponse> {
    const { key, value } = request;
    const { onWrite, againUs } = this.#use;
    this.#filter?.add(key);
    if (onWrite === 'write-behind') return yield* this.#writeBehind(request);
    const before = onWrite === 'delete-before' || onWrite === 'delete-twice';
    if (before) yield* this.#delete(key);
    const response = yield* this.#data.write(request);
    // Invalidate even after an error, because the write may have succeeded.
    if (onWrite === 'delete-after') yield* this.#delete(key);
    if (onWrite === 'delete-twice') this.#env.spawn(this.#deleteLater(key, againUs));
    if (onWrite === 'set-after') yield* this.#put(key, { ...response, value }, null);
    return response;
  }

  /**
   * Completes once the cache has the value. The database later receives only the latest value of
   * each key.
   */
  *#writeBehind(request: Write): Task<TierResponse> {
    const { key, value, id } = request;
    const entry: Entry = { value, exists: true };
    const set: CacheRequest = { type: 'Set', key, entry, ttlUs: this.#sampleTtlUs(), lease: null };
    if (!(yield* this.#callCache(set, NOT_DONE)).isKept) return yield* this.#data.write(request);
    this.#monitor?.writes.acknowledged(id, null);
    const others = this.#dirty.get(key);
    if (others !== undefined) others.push(id);
    else {
      this.#dirty.set(key, [id]);
      this.#env.spawn(this.#flush(key));
    }
    return { type: 'Answer', status: 'ok', reason: null, ...entry };
  }

  /** A flush covers the writes so far. One that arrives while it runs needs another flush. */
  protected selectFlushed(dirty: readonly string[]): readonly string[] {
    return [...dirty];
  }

  *#flush(key: string): Task {
    do {
      const sinceUs = this.#env.monotonicUs();
      yield* this.#env.sleep(this.#use.againUs);
      const ids = this.selectFlushed(this.#dirty.get(key)!);
      const got = yield* this.#callCache<Got>({ type: 'Get', key, lease: false }, CACHE_TIMEOUT);
      // The cache did not respond, but it may still have the value.
      if (got === CACHE_TIMEOUT) continue;
      const { entry } = got;
      if (entry !== null) {
        const { value } = entry;
        const done = yield* this.#data.write({ type: 'Write', key, value, id: ids.at(-1)! });
        if (done.status !== 'ok') continue;
        for (const id of ids) {
          const tookUs = this.#env.monotonicUs() - sinceUs;
          this.#monitor?.writes.applied(this.#env.id, id, tookUs);
        }
      }
      // If the entry was evicted or lost with the cache, these writes are lost.
      this.#dirty.set(key, this.#dirty.get(key)!.slice(ids.length));
    } while (this.#dirty.get(key)!.length > 0);
    this.#dirty.delete(key);
  }

  *#deleteLater(key: string, againUs: number): Task {
    yield* this.#env.sleep(againUs);
    yield* this.#delete(key);
  }

  *#delete(key: string): Task {
    yield* this.#callCache({ type: 'Delete', key }, NOT_DONE);
  }

  /** Sends a request to the cache. Returns `fallback` on a timeout. */
  #callCache<Reply extends Message>(request: CacheRequest, fallback: Reply): Task<Reply> {
    const cacheBackend = this.#cache;
    return cacheBackend instanceof CacheServer
      ? callLocalCache(cacheBackend, request)
      : cacheBackend.call(request, fallback);
  }
}

/** Calls an in-process cache, which responds synchronously. */
// eslint-disable-next-line require-yield -- callers expect a task
function* callLocalCache<Reply extends Message>(
  cache: CacheServer,
  request: CacheRequest,
): Task<Reply> {
  return cache.handle(request) as Message as Reply;
}
