import type { Buffer } from 'node:buffer';

const FIRST_SLOTS = 1024;
const FIRST_BYTES = 1 << 14;
/** The prime and the offset basis of the FNV-1a hash. */
const PRIME = 0x01000193;
const BASIS = 0x811c9dc5 | 0;
/**
 * The fields of a slot: the string's hash, the offset of its bytes, its length plus 1, and its
 * code.
 */
const [HASH, START, LENGTH, CODE, FIELDS] = [0, 1, 2, 3, 4];

/**
 * A cache from UTF-8 bytes to a numeric code, which avoids allocating a string that was seen
 * before.
 */
export class ByteStrings {
  #slots = new Int32Array(FIELDS * FIRST_SLOTS);
  #bytes = new Uint8Array(FIRST_BYTES);
  #used = 0;
  #count = 0;
  readonly #codeOf: (text: string) => number;

  /** `codeOf` computes the code of a string that is not in the cache. */
  constructor(codeOf: (text: string) => number) {
    this.#codeOf = codeOf;
  }

  /** Returns the code of the UTF-8 string in `bytes[from, to)`. */
  code(bytes: Buffer, from: number, to: number): number {
    let hash = BASIS;
    for (let at = from; at < to; at++) hash = Math.imul(hash ^ bytes[at]!, PRIME);
    hash ^= hash >>> 15;
    const slots = this.#slots;
    const mask = slots.length - 1;
    let slot = (hash * FIELDS) & mask;
    for (; slots[slot + LENGTH] !== 0; slot = (slot + FIELDS) & mask)
      if (slots[slot + HASH] === hash && this.#equals(slot, bytes, from, to))
        return slots[slot + CODE]!;
    return this.#add(slot, hash, bytes, from, to);
  }

  #equals(slot: number, bytes: Buffer, from: number, to: number): boolean {
    if (this.#slots[slot + LENGTH]! - 1 !== to - from) return false;
    const stored = this.#bytes;
    for (let i = this.#slots[slot + START]!, at = from; at < to; i++, at++)
      if (stored[i] !== bytes[at]) return false;
    return true;
  }

  #add(slot: number, hash: number, bytes: Buffer, from: number, to: number): number {
    const start = this.#used;
    this.#used += to - from;
    while (this.#used > this.#bytes.length) {
      const longer = new Uint8Array(2 * this.#bytes.length);
      longer.set(this.#bytes);
      this.#bytes = longer;
    }
    for (let i = start, at = from; at < to; i++, at++) this.#bytes[i] = bytes[at]!;
    const code = this.#codeOf(bytes.toString('utf8', from, to));
    this.#slots[slot + HASH] = hash;
    this.#slots[slot + START] = start;
    this.#slots[slot + LENGTH] = to - from + 1;
    this.#slots[slot + CODE] = code;
    // Keep the load factor below one half.
    if (2 * FIELDS * ++this.#count === this.#slots.length) this.#grow();
    return code;
  }

  #grow(): void {
    const old = this.#slots;
    const slots = new Int32Array(2 * old.length);
    const mask = slots.length - 1;
    for (let from = 0; from < old.length; from += FIELDS) {
      if (old[from + LENGTH] === 0) continue;
      let slot = (old[from + HASH]! * FIELDS) & mask;
      while (slots[slot + LENGTH] !== 0) slot = (slot + FIELDS) & mask;
      for (let field = 0; field < FIELDS; field++) slots[slot + field] = old[from + field]!;
    }
    this.#slots = slots;
  }
}
