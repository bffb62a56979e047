import type { RandomStream } from '../sim/engine/random.ts';
import { byteLength } from '../util/utf8.ts';
import { wordsOf } from './value.ts';
import type { StoredValue, Value } from './value.ts';

/** What goes when the memory is full. The two `lfu` policies are not modelled. */
export const EVICTION_POLICIES = [
  'noeviction',
  'allkeys-lru',
  'allkeys-random',
  'volatile-lru',
  'volatile-random',
  'volatile-ttl',
] as const;
export type EvictionPolicy = (typeof EVICTION_POLICIES)[number];

export interface MemoryOptions {
  /** Redis' `maxmemory`, for keys and values alone: an empty server needs nothing here. 0: no bound. */
  readonly maxBytes: number;
  readonly policy: EvictionPolicy;
}

/** What eviction needs of the data set. */
export interface MemoryPorts {
  readonly entries: () => readonly (readonly [string, StoredValue])[];
  readonly stored: (key: string) => StoredValue | undefined;
  readonly evict: (key: string) => void;
  /** The server's wall clock, ms. */
  readonly nowMs: () => number;
  readonly random: Pick<RandomStream, 'pick'>;
}

/** Redis' `maxmemory-samples`. */
const SAMPLES = 5;
/** Redis' EVPOOL_SIZE. */
const POOL_SIZE = 16;
/** What `MEMORY USAGE` tells of a short string beyond its key and its text. */
const ENTRY_BYTES = 64;

interface Candidate {
  readonly key: string;
  /** The greater, the sooner it goes: how long nobody used it, or how soon its time is over. */
  readonly rank: number;
}

/**
 * How much the keys take, and which of them go when that is too much: as `performEvictions` and `evictionPoolPopulate` of
 * Redis 7.0 choose. Redis draws a few keys and takes the best of them and of those it drew before; here the run's seed draws.
 */
export class Memory {
  /** Counted only where there is a bound. */
  #usedBytes = 0;
  readonly #options: MemoryOptions;
  readonly #ports: MemoryPorts;
  /** By key, the second of its last use: Redis' clock for this has whole seconds. */
  readonly #usedS = new Map<string, number>();
  /** The best last. */
  #pool: Candidate[] = [];

  constructor(options: MemoryOptions, ports: MemoryPorts) {
    this.#options = options;
    this.#ports = ports;
  }

  get isBounded(): boolean {
    return this.#options.maxBytes > 0;
  }

  /** The data set is another: read from disk, or taken over from a primary. */
  replaced(): void {
    if (!this.isBounded) return;
    this.#usedBytes = 0;
    for (const [key, { value }] of this.#ports.entries()) {
      this.#usedBytes += sizeOf(key, value);
      this.used(key);
    }
  }

  changed(key: string, before: Value | undefined, after: Value | undefined): void {
    if (!this.isBounded) return;
    if (before !== undefined) this.#usedBytes -= sizeOf(key, before);
    if (after === undefined) this.#usedS.delete(key);
    else this.#usedBytes += sizeOf(key, after);
  }

  /** A command has read or written the key. */
  used(key: string): void {
    if (this.isBounded) this.#usedS.set(key, this.#nowS());
  }

  /** Removes keys until the rest fits; false: it does not, and no key may go. */
  makeRoom(): boolean {
    while (this.isBounded && this.#usedBytes > this.#options.maxBytes) {
      const key = this.#next();
      if (key === null) return false;
      this.#ports.evict(key);
    }
    return true;
  }

  #next(): string | null {
    const { policy } = this.#options;
    if (policy === 'noeviction') return null;
    const keys = this.#ports
      .entries()
      .filter(([, { deadlineMs }]) => policy.startsWith('allkeys') || deadlineMs !== null);
    if (keys.length === 0) return null;
    const { random } = this.#ports;
    if (policy.endsWith('random')) return random.pick(keys)[0];
    for (;;) {
      this.#fillPool(keys);
      for (let best = this.#pool.pop(); best !== undefined; best = this.#pool.pop())
        if (this.#ports.stored(best.key) !== undefined) return best.key;
    }
  }

  #fillPool(keys: readonly (readonly [string, StoredValue])[]): void {
    const { random } = this.#ports;
    const few = keys.length <= SAMPLES;
    const drawn = few ? keys : Array.from({ length: SAMPLES }, () => random.pick(keys));
    for (const [key, stored] of drawn)
      if (!this.#pool.some((known) => known.key === key))
        this.#pool.push({ key, rank: this.#rankOf(key, stored) });
    this.#pool.sort((a, b) => a.rank - b.rank);
    this.#pool = this.#pool.slice(-POOL_SIZE);
  }

  #rankOf(key: string, { deadlineMs }: StoredValue): number {
    if (this.#options.policy === 'volatile-ttl') return -deadlineMs!;
    return this.#nowS() - (this.#usedS.get(key) ?? 0);
  }

  #nowS(): number {
    return Math.floor(this.#ports.nowMs() / 1_000);
  }
}

function sizeOf(key: string, value: Value): number {
  return ENTRY_BYTES + byteLength(key) + bytesOf(value);
}

function bytesOf(value: Value): number {
  if (typeof value === 'string') return byteLength(value);
  return wordsOf(value).reduce((sum, word) => sum + byteLength(word) + 2, 0);
}
