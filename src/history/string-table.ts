import type { Buffer } from 'node:buffer';

/**
 * A small initial capacity, because most runs record few strings and small typed arrays are cheaper
 * to allocate.
 */
const FIRST_SLOTS = 8;
/** The prime and the offset basis of the FNV-1a hash. */
const PRIME = 0x01000193;
const BASIS = 0x811c9dc5 | 0;
/** The fields of a slot: the string's hash, and its index in the list plus 1. */
const [HASH, INDEX, FIELDS] = [0, 1, 2];
const FIRST_NOT_ASCII = 0x80;

/**
 * A hash index over the strings in a list of values, with lookup by string or by UTF-8 bytes. It
 * keeps no copies, and takes a third of the memory of a Map.
 */
export class StringTable {
  readonly #values: unknown[];
  #slots = new Int32Array(FIELDS * FIRST_SLOTS);
  #count = 0;

  /** Other code may also append to `values`, as long as it adds no strings. */
  constructor(values: unknown[]) {
    this.#values = values;
  }

  /** Returns the index of a string in the list, and appends it if it is new. */
  intern(text: string): number {
    let hash = BASIS;
    for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), PRIME);
    const slots = this.#slots;
    let slot = firstSlot(slots, hash);
    for (; slots[slot + INDEX] !== 0; slot = nextSlot(slots, slot)) {
      const index = slots[slot + INDEX]! - 1;
      if (slots[slot + HASH] === hash && this.#values[index] === text) return index;
    }
    return this.#add(slot, hash, text);
  }

  /**
   * Like `intern`, for the UTF-8 in `bytes[from, to)`. It allocates no string for ASCII text that
   * was seen before.
   */
  internBytes(bytes: Buffer, from: number, to: number): number {
    let hash = BASIS;
    let bits = 0;
    for (let at = from; at < to; at++) {
      hash = Math.imul(hash ^ bytes[at]!, PRIME);
      bits |= bytes[at]!;
    }
    if (bits >= FIRST_NOT_ASCII) return this.intern(bytes.toString('utf8', from, to));
    const slots = this.#slots;
    let slot = firstSlot(slots, hash);
    for (; slots[slot + INDEX] !== 0; slot = nextSlot(slots, slot)) {
      const index = slots[slot + INDEX]! - 1;
      if (slots[slot + HASH] === hash && bytesEqual(bytes, from, to, this.#values[index] as string))
        return index;
    }
    return this.#add(slot, hash, bytes.toString('latin1', from, to));
  }

  #add(slot: number, hash: number, text: string): number {
    const length = this.#values.push(text);
    this.#slots[slot + HASH] = hash;
    this.#slots[slot + INDEX] = length;
    // Keep the load factor below one half.
    if (2 * FIELDS * ++this.#count === this.#slots.length) this.#grow();
    return length - 1;
  }

  #grow(): void {
    const old = this.#slots;
    const slots = new Int32Array(2 * old.length);
    for (let from = 0; from < old.length; from += FIELDS) {
      if (old[from + INDEX] === 0) continue;
      let slot = firstSlot(slots, old[from + HASH]!);
      while (slots[slot + INDEX] !== 0) slot = nextSlot(slots, slot);
      slots[slot + HASH] = old[from + HASH]!;
      slots[slot + INDEX] = old[from + INDEX]!;
    }
    this.#slots = slots;
  }
}

const firstSlot = (slots: Int32Array, hash: number): number =>
  Math.imul(hash ^ (hash >>> 15), FIELDS) & (slots.length - 1);

const nextSlot = (slots: Int32Array, slot: number): number => (slot + FIELDS) & (slots.length - 1);

function bytesEqual(bytes: Buffer, from: number, to: number, text: string): boolean {
  if (text.length !== to - from) return false;
  for (let at = from; at < to; at++) if (bytes[at] !== text.charCodeAt(at - from)) return false;
  return true;
}
