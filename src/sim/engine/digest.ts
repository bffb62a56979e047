const PRIME = 0x01000193;
const scratch = new Float64Array(1);
const scratchWords = new Int32Array(scratch.buffer);

/**
 * Computes 32-bit digests of plain data for the trace hash. Equal data gives equal digests on every
 * machine. String hashes are cached, because field names and message types repeat constantly.
 * @internal
 */
export class Digester {
  /**
   * A two-generation cache of string hashes. Strings that are used again move to `#young`, and the
   * others are eventually dropped.
   */
  #young = new Map<string, number>();
  #old: ReadonlyMap<string, number> = new Map();
  /** A direct-mapped cache in front of the generations. A hit costs one pointer comparison. */
  readonly #recent: string[] = new Array<string>(RECENT).fill('');
  readonly #recentHash: Int32Array = new Int32Array(RECENT).fill(EMPTY_STRING_HASH);

  /**
   * Predicts the cache slot of the next field name from the slot of the current one. Index `RECENT`
   * predicts the first field.
   */
  readonly #next: Uint8Array = new Uint8Array(RECENT + 1);
  readonly #names: string[] = new Array<string>(RECENT).fill('');
  readonly #nameHash: Int32Array = new Int32Array(RECENT).fill(EMPTY_STRING_HASH);

  /** Returns the digest of a plain value. The order of object fields matters. */
  of(value: unknown): number {
    if (typeof value === 'number') return digestNumber(value);
    if (typeof value === 'string') return this.ofString(value);
    if (typeof value !== 'object') return digestScalar(value, this);
    if (value === null) return 0x4e554c4c;
    if (Array.isArray(value)) {
      let hash = 0x5b ^ value.length;
      for (let index = 0; index < value.length; index += 1) hash = mix(hash, this.of(value[index]));
      return hash;
    }
    let hash = 0x7b;
    let before = RECENT;
    // With for..in, V8 can deoptimize this method again and again, which slows a campaign by half.
    const keys = Object.keys(value);
    for (let index = 0; index < keys.length; index += 1) {
      const key = keys[index]!;
      const field = (value as Record<string, unknown>)[key];
      const fieldDigest =
        typeof field === 'number'
          ? digestNumber(field)
          : typeof field === 'string'
            ? this.ofString(field)
            : this.of(field);
      let slot = this.#next[before]!;
      if (this.#names[slot] !== key) slot = this.#learn(key, before);
      before = slot;
      hash = mix((hash + this.#nameHash[slot]!) | 0, fieldDigest);
    }
    // A Map or Set has no enumerable fields, so hash its elements instead.
    return hash === 0x7b && (value instanceof Map || value instanceof Set)
      ? this.of([...(value as Set<unknown>)])
      : hash;
  }

  /** Returns the digest of `[first, second]` without allocating the array. */
  ofPair(first: unknown, second: unknown): number {
    return mix(mix(0x5b ^ 2, this.of(first)), this.of(second));
  }

  /** Caches a field name, and predicts that it will follow the name in slot `before` again. */
  #learn(name: string, before: number): number {
    const slot = getCacheSlot(name);
    if (this.#names[slot] !== name) {
      this.#names[slot] = name;
      this.#nameHash[slot] = this.ofString(name);
    }
    this.#next[before] = slot;
    return slot;
  }

  ofString(text: string): number {
    if (text.length === 0) return EMPTY_STRING_HASH;
    const slot = getCacheSlot(text);
    if (this.#recent[slot] === text) return this.#recentHash[slot]!;
    // Hashing a short string is faster than a map lookup.
    const hash = text.length <= MAX_UNCACHED_LENGTH ? hashString(text) : this.#lookUp(text);
    this.#recent[slot] = text;
    this.#recentHash[slot] = hash;
    return hash;
  }

  #lookUp(text: string): number {
    const known = this.#young.get(text);
    if (known !== undefined) return known;
    const hash = this.#old.get(text) ?? hashString(text);
    if (this.#young.size === GENERATION_SIZE) {
      this.#old = this.#young;
      this.#young = new Map();
    }
    this.#young.set(text, hash);
    return hash;
  }
}

const RECENT = 256;
const MAX_UNCACHED_LENGTH = 16;
const EMPTY_STRING_HASH = 0x811c9dc5 | 0;
/** Maximum number of strings in one cache generation. */
const GENERATION_SIZE = 4096;

function getCacheSlot(text: string): number {
  const { length } = text;
  return (
    (length * 29 + text.charCodeAt(length > 1 ? 1 : 0) * 5 + text.charCodeAt(length - 1)) &
    (RECENT - 1)
  );
}

/** FNV-1a, with the high bits folded into the low bits. */
function hashString(text: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index += 1)
    hash = Math.imul(hash ^ text.charCodeAt(index), PRIME);
  return hash ^ (hash >>> 15);
}

function mix(hash: number, word: number): number {
  const folded = Math.imul(hash ^ word, 0x9e3779b1);
  return folded ^ (folded >>> 15);
}

function digestNumber(value: number): number {
  if ((value | 0) === value) return Math.imul(value ^ 0x6e756d, 0x85ebca6b);
  // The bit pattern of NaN differs between engines and CPUs.
  if (Number.isNaN(value)) return 0x4e614e;
  scratch[0] = value;
  return mix(scratchWords[0]!, scratchWords[1]!);
}

function digestScalar(value: unknown, digester: Digester): number {
  if (typeof value === 'boolean') return value ? 0x74727565 : 0x66616c73;
  if (typeof value === 'bigint' || typeof value === 'symbol')
    return digester.ofString(String(value));
  return 0x756e6465;
}
