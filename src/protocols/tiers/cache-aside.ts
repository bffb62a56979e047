import { BloomFilter } from '../../resilience/bloom-filter.ts';
import type { Message, NodeEnv, Task } from '../../sim/engine/env.ts';
import { keyName } from '../kit/key-value.ts';
import { CacheServer } from './cache-server.ts';
import type { CacheServers } from './cache-servers.ts';
import type { CacheUse } from './config.ts';
import type { DirectSource } from './direct-source.ts';
import type { Meetings } from './meetings.ts';
import {
  type Answer,
  type CacheRequest,
  type Done,
  type Entry,
  type Got,
  type Write,
} from './messages.ts';
import type { TiersMonitor } from './monitor.ts';
import type { Source } from './service.ts';

const NOTHING: Got = { type: 'Got', entry: null, lease: null };
const NOT_DONE: Done = { type: 'Done', isKept: false };
const ABSENT: Answer = { type: 'Answer', status: 'ok', value: null, exists: false, reason: null };
/** A TTL that is longer than any run. */
const FOR_EVER_US = Number.MAX_SAFE_INTEGER / 2;
/** The interval at which a reader without the lease polls for the key. */
const LOOK_AGAIN_US = 5_000;

/**
 * The cache-aside pattern. The service reads the cache, loads a missing key from the database, and
 * stores it in the cache. Writes can race with that sequence, so the `onWrite` policy determines
 * which values readers see.
 */
export class CacheAside implements Source {
  readonly #env: NodeEnv;
  readonly #data: DirectSource;
  /** The remote cache servers, or an in-process cache. */
  readonly #at: CacheServers | CacheServer;
  readonly #meetings: Meetings;
  readonly #use: CacheUse;
  readonly #monitor: TiersMonitor | null;
  /**
   * The missing keys that are being loaded, each with the rendezvous at which other readers wait.
   */
  readonly #asking = new Map<string, number>();
  /** For write-behind, the dirty keys and the ids of the writes that have not been flushed. */
  readonly #behind = new Map<string, string[]>();
  /** The keys that have a row, or null if there is no filter. */
  readonly #filter: BloomFilter | null;
  /** True once the filter contains all keys that existed at startup. */
  #isFilterWhole = false;

  constructor(
    env: NodeEnv,
    data: DirectSource,
    at: CacheServers | CacheServer,
    use: CacheUse,
    meetings: Meetings,
    monitor: TiersMonitor | null,
  ) {
    this.#env = env;
    this.#data = data;
    this.#at = at;
    this.#use = use;
    this.#meetings = meetings;
    this.#monitor = monitor;
    this.#filter = use.filter === null ? null : new BloomFilter(use.filter);
  }

  start(): void {
    const { warmUp, filter } = this.#use;
    this.#readFirst(warmUp, (found) => {
      for (const [key, answer] of found) this.#env.spawn(this.#put(key, answer, null));
    });
    this.#readFirst(filter?.keys ?? 0, (found) => {
      for (const [key, { status, exists }] of found)
        if (exists || status !== 'ok') this.#filter!.add(key);
      this.#isFilterWhole = true;
    });
  }

  /**
   * Reads the first `keys` keys of the workload with limited concurrency, and passes all results to
   * `then`.
   */
  #readFirst(keys: number, then: (found: ReadonlyMap<string, Answer>) => void): void {
    const atATime = Math.min(keys, this.#use.warmUpAtATime);
    const found = new Map<string, Answer>();
    const readFrom = function* (this: CacheAside, first: number): Task {
      for (let index = first; index < keys; index += atATime) {
        this.#monitor?.warmsUp();
        const key = keyName(index);
        found.set(key, yield* this.#data.read(key, 'warm-up'));
      }
      if (found.size === keys) then(found);
    };
    for (let first = 0; first < atATime; first += 1) this.#env.spawn(readFrom.call(this, first));
  }

  *read(key: string): Task<Answer> {
    if (this.#isFilterWhole && !this.#filter!.mayHave(key)) return ABSENT;
    for (;;) {
      const got = yield* this.#ask<Got>({ type: 'Get', key, lease: this.#use.lease }, NOTHING);
      const { entry, lease } = got;
      this.#monitor?.lookedUp(entry !== null);
      if (entry !== null) return { type: 'Answer', status: 'ok', reason: null, ...entry };
      // An unresponsive cache grants no leases, so waiting for one is pointless.
      if (this.#use.lease && got === NOTHING) return yield* this.#data.read(key, 'miss');
      if (this.#use.lease && lease === null) yield* this.#env.sleep(LOOK_AGAIN_US);
      else if (this.#use.coalesce && this.#asking.has(key))
        return yield* this.#meetings.answerOf(this.#asking.get(key)!);
      else return yield* this.#fill(key, lease);
    }
  }

  /** Loads a key from the database, shares the result with coalesced readers, and caches it. */
  *#fill(key: string, lease: number | null): Task<Answer> {
    const meeting = this.#use.coalesce ? this.#meetings.begin() : null;
    if (meeting !== null) this.#asking.set(key, meeting);
    const answer = yield* this.#data.read(key, 'miss');
    if (meeting !== null) {
      this.#asking.delete(key);
      this.#meetings.end(meeting, answer);
    }
    yield* this.#put(key, answer, lease);
    return answer;
  }

  *#put(key: string, answer: Answer, lease: number | null): Task {
    const { status, value, exists } = answer;
    if (status !== 'ok' || (!exists && this.#use.absentUs === 0)) return;
    const entry: Entry = { value, exists };
    const ttlUs = exists ? this.#lifeUs() : this.#use.absentUs;
    yield* this.#ask({ type: 'Set', key, entry, ttlUs, lease }, NOT_DONE);
  }

  #lifeUs(): number {
    const { ttlUs, jitter } = this.#use;
    if (ttlUs === 0) return FOR_EVER_US;
    const less = Math.floor(ttlUs * jitter);
    return less === 0 ? ttlUs : ttlUs - this.#env.random('ttl').below(less + 1);
  }

  *write(request: Write): Task<Answer> {
    const { key, value } = request;
    const { onWrite, againUs } = this.#use;
    this.#filter?.add(key);
    if (onWrite === 'write-behind') return yield* this.#writeBehind(request);
    const before = onWrite === 'delete-before' || onWrite === 'delete-twice';
    if (before) yield* this.#delete(key);
    const answer = yield* this.#data.write(request);
    // Invalidate even after an error, because the write may have succeeded.
    if (onWrite === 'delete-after') yield* this.#delete(key);
    if (onWrite === 'delete-twice') this.#env.spawn(this.#deleteLater(key, againUs));
    if (onWrite === 'set-after') yield* this.#put(key, { ...answer, value }, null);
    return answer;
  }

  /**
   * Completes once the cache has the value. The database later receives only the latest value of
   * each key.
   */
  *#writeBehind(request: Write): Task<Answer> {
    const { key, value, id } = request;
    const entry: Entry = { value, exists: true };
    const set: CacheRequest = { type: 'Set', key, entry, ttlUs: this.#lifeUs(), lease: null };
    if (!(yield* this.#ask(set, NOT_DONE)).isKept) return yield* this.#data.write(request);
    this.#monitor?.promised(id, null);
    const others = this.#behind.get(key);
    if (others !== undefined) others.push(id);
    else {
      this.#behind.set(key, [id]);
      this.#env.spawn(this.#passOn(key));
    }
    return { type: 'Answer', status: 'ok', reason: null, ...entry };
  }

  *#passOn(key: string): Task {
    do {
      const sinceUs = this.#env.monotonicUs();
      yield* this.#env.sleep(this.#use.againUs);
      const ids: readonly string[] = this.#behind.get(key)!;
      const got = yield* this.#ask<Got>({ type: 'Get', key, lease: false }, NOTHING);
      // The cache did not respond, but it may still have the value.
      if (got === NOTHING) continue;
      const { entry } = got;
      if (entry !== null) {
        const { value } = entry;
        const done = yield* this.#data.write({ type: 'Write', key, value, id: ids.at(-1)! });
        if (done.status !== 'ok') continue;
        for (const id of ids) {
          const tookUs = this.#env.monotonicUs() - sinceUs;
          this.#monitor?.passedOn(this.#env.id, id, tookUs);
        }
      }
      // If the entry was evicted or lost with the cache, these writes are lost.
      this.#behind.set(key, this.#behind.get(key)!.slice(ids.length));
    } while (this.#behind.get(key)!.length > 0);
    this.#behind.delete(key);
  }

  *#deleteLater(key: string, againUs: number): Task {
    yield* this.#env.sleep(againUs);
    yield* this.#delete(key);
  }

  *#delete(key: string): Task {
    yield* this.#ask({ type: 'Delete', key }, NOT_DONE);
  }

  /** Sends a request to the cache. Returns `fallback` on a timeout. */
  #ask<Reply extends Message>(request: CacheRequest, otherwise: Reply): Task<Reply> {
    const at = this.#at;
    return at instanceof CacheServer ? answerOf(at, request) : at.ask(request, otherwise);
  }
}

/** Calls an in-process cache, which responds synchronously. */
// eslint-disable-next-line require-yield -- callers expect a task
function* answerOf<Reply extends Message>(cache: CacheServer, request: CacheRequest): Task<Reply> {
  return cache.answered(request) as Message as Reply;
}
