import { INNER_STATE, type WithInnerState } from '../../sim/engine/inner-state.ts';
import { bagWordA, bagWordB, mixA, mixB, type Lanes } from './mix.ts';
import { findClassFields, type Read } from './snapshot/class-fields.ts';

const scratch = new Float64Array(1);
const scratchWords = new Int32Array(scratch.buffer);

type Fields = Readonly<Record<string, unknown>>;

/** The hash of a field's name. */
interface FieldName extends Lanes {
  readonly isTime: boolean;
}

/** A group of a class's fields, and the function that reads them. */
interface HashedFields {
  /** The hashes of the field names. Null marks a field that is ignored. */
  readonly names: readonly (FieldName | null)[];
  readonly read: Read;
}

interface HashedClass {
  readonly fields: readonly HashedFields[];
  readonly hasInnerState: boolean;
}

function innerOf(value: object): unknown {
  return (value as WithInnerState)[INNER_STATE]();
}

/**
 * How much a hash covers.
 * - `state` ignores times (fields named `...Us`), because an exploration has no durations. Maps and
 *   sets are unordered.
 * - `decisive` adds whether a time is set and whether it is finite, which is all that matters
 *   within a short path.
 * - `whole` adds exact times, the order of maps and sets, and the private fields of classes without
 *   an {@link INNER_STATE}.
 */
export type Detail = 'state' | 'decisive' | 'whole';

/**
 * Hashes plain data, and objects by their fields and their {@link INNER_STATE}. Functions and
 * ignored fields are skipped.
 */
export class StateHasher {
  /** True once it has hashed an object of an uninstrumented class, which may have hidden state. */
  hasMetUnknown = false;
  readonly #ignored: ReadonlySet<string>;
  readonly #constants: readonly string[];
  /** The hashes of objects that never change. */
  readonly #known = new WeakMap<object, Lanes>();
  readonly #detail: Detail;
  /**
   * In `whole` mode, the class instances already hashed for the current value. Many are reachable
   * by several references.
   */
  #met: object[] = [];
  /** The hashes of those instances, two numbers each. */
  readonly #ofMet: number[] = [];
  readonly #strings = new Map<string, Lanes>();
  readonly #names = new Map<string, FieldName | null>();
  /** Field accessors by prototype. Null marks plain objects and uninstrumented classes. */
  readonly #classes = new Map<object | null, HashedClass | null>();
  /** The stack of objects being hashed, for cycle detection. It is always short. */
  readonly #open: object[] = [];
  /**
   * A scratch buffer for the field values of the objects on that stack. `#used` is its current
   * length.
   */
  readonly #desk: unknown[] = new Array<unknown>(1_024).fill(undefined);
  #used = 0;
  /** The latest hash. Returning an object for each value would cost more than the hashing. */
  #a = 0;
  #b = 0;

  /**
   * `constants` are the field names that identify immutable objects, as the protocol declares them.
   */
  constructor(
    ignored: readonly string[],
    constants: readonly string[] = [],
    detail: Detail = 'state',
  ) {
    this.#ignored = new Set(ignored);
    this.#constants = constants;
    this.#detail = detail;
  }

  of(value: unknown): Lanes {
    this.#hash(value);
    if (this.#met.length > 0) this.#met = [];
    return { a: this.#a, b: this.#b };
  }

  #hash(value: unknown): void {
    switch (typeof value) {
      case 'number':
        this.#hashNumber(value);
        return;
      case 'string':
        this.#take(this.#ofString(value));
        return;
      case 'object':
        if (value === null) this.#take(NULL);
        else this.#hashObject(value);
        return;
      case 'boolean':
        this.#take(value ? TRUE : FALSE);
        return;
      case 'bigint':
      case 'symbol':
        this.#take(this.#ofString(String(value)));
        return;
      case 'function':
      case 'undefined':
        this.#take(NULL);
    }
  }

  #take({ a, b }: Lanes): void {
    this.#a = a;
    this.#b = b;
  }

  #hashNumber(value: number): void {
    if ((value | 0) === value) {
      this.#a = mixA(0x6e, value);
      this.#b = mixB(0x75, value);
      return;
    }
    scratch[0] = value;
    const [low, high] = [scratchWords[0]!, scratchWords[1]!];
    this.#a = mixA(mixA(0x6d, low), high);
    this.#b = mixB(mixB(0x62, low), high);
  }

  #hashObject(value: object): void {
    // A fast path, because many collections are empty.
    if (Array.isArray(value) && value.length === 0) {
      this.#take(EMPTY_SEQUENCE);
      return;
    }
    if (value instanceof Map ? value.size === 0 : value instanceof Set && value.size === 0) {
      this.#take(EMPTY_BAG);
      return;
    }
    // A cyclic reference adds nothing to the hash.
    const open = this.#open;
    for (let at = open.length - 1; at >= 0; at -= 1)
      if (open[at] === value) {
        this.#take(NULL);
        return;
      }
    open.push(value);
    if (Array.isArray(value)) this.#hashSequence(value);
    else {
      const prototype = Object.getPrototypeOf(value) as object | null;
      if (prototype === Map.prototype) this.#hashMap(value as ReadonlyMap<unknown, unknown>);
      else if (prototype === Set.prototype) this.#hashSet(value as ReadonlySet<unknown>);
      else this.#hashInstance(value as Fields, prototype);
    }
    open.pop();
  }

  #hashInstance(value: Fields, prototype: object | null): void {
    let told = this.#classes.get(prototype);
    if (told === undefined) {
      told = this.#classOf(prototype);
      this.#classes.set(prototype, told);
    }
    if (told !== null && this.#detail === 'whole') this.#hashShared(value, told);
    else if (told !== null) this.#hashTold(value, told);
    else if (isConstant(value, this.#constants)) this.#hashOnce(value);
    else this.#hashNamed(value, INNER_STATE in value ? innerOf(value) : undefined);
  }

  #hashShared(value: object, told: HashedClass): void {
    // There are few instances, so a linear search is faster than a Map.
    const met = this.#met.indexOf(value);
    if (met >= 0) {
      this.#a = this.#ofMet[2 * met]!;
      this.#b = this.#ofMet[2 * met + 1]!;
      return;
    }
    this.#hashTold(value, told);
    const place = this.#met.push(value) - 1;
    this.#ofMet[2 * place] = this.#a;
    this.#ofMet[2 * place + 1] = this.#b;
  }

  #hashOnce(value: Fields): void {
    const known = this.#known.get(value);
    if (known === undefined) {
      this.#hashNamed(value, undefined);
      this.#known.set(value, { a: this.#a, b: this.#b });
    } else this.#take(known);
  }

  /** Returns null if the fields are not known in advance. */
  #classOf(prototype: object | null): HashedClass | null {
    if (prototype === null || prototype === Object.prototype) return null;
    const hasInnerState = INNER_STATE in prototype;
    // If a class exposes its state as `INNER_STATE`, its private fields are skipped.
    const showsPrivate = this.#detail === 'whole' && !hasInnerState;
    const ofField = (name: string): FieldName | null =>
      name.startsWith('#') && !showsPrivate ? null : this.#ofName(name);
    const fields = findClassFields(prototype)?.flatMap(
      ({ constants, variables, readConstants, readVariables }): HashedFields[] => [
        { names: constants.map(ofField), read: readConstants },
        { names: variables.map(ofField), read: readVariables },
      ],
    );
    if (fields === undefined) {
      this.hasMetUnknown = true;
      return null;
    }
    return {
      fields: fields.filter(({ names }) => names.some((name) => name !== null)),
      hasInnerState,
    };
  }

  #hashField({ isTime }: FieldName, value: unknown): void {
    this.#hash(isTime && typeof value === 'number' ? Number.isFinite(value) : value);
  }

  #hashTold(value: object, { fields, hasInnerState }: HashedClass): void {
    let a = 0;
    let b = 0;
    for (const { names, read } of fields) {
      const contents = this.#desk;
      const start = this.#used;
      this.#used = read(value, contents, start);
      for (let index = 0; index < names.length; index += 1) {
        const name = names[index] ?? null;
        if (name === null) continue;
        this.#hashField(name, contents[start + index]);
        a = (a + bagWordA(mixA(name.a, this.#a))) | 0;
        b = (b + bagWordB(mixB(name.b, this.#b))) | 0;
      }
      this.#used = start;
    }
    this.#hash(hasInnerState ? innerOf(value) : undefined);
    this.#a = mixA(a, this.#a);
    this.#b = mixB(b, this.#b);
  }

  #hashNamed(value: Fields, inner: unknown): void {
    let a = 0;
    let b = 0;
    // `for...in` allocates no array of keys.
    for (const name in value) {
      const lanes = this.#ofName(name);
      if (lanes === null) continue;
      this.#hashField(lanes, value[name]);
      a = (a + bagWordA(mixA(lanes.a, this.#a))) | 0;
      b = (b + bagWordB(mixB(lanes.b, this.#b))) | 0;
    }
    this.#hash(inner);
    this.#a = mixA(a, this.#a);
    this.#b = mixB(b, this.#b);
  }

  #hashMap(map: ReadonlyMap<unknown, unknown>): void {
    const isOrdered = this.#detail === 'whole';
    let a = 0;
    let b = 0;
    for (const [key, item] of map) {
      this.#hash(key);
      const keyA = this.#a;
      const keyB = this.#b;
      this.#hash(item);
      a = ((isOrdered ? mixA(a, 1) : a) + bagWordA(mixA(keyA, this.#a))) | 0;
      b = ((isOrdered ? mixB(b, 1) : b) + bagWordB(mixB(keyB, this.#b))) | 0;
    }
    this.#a = a;
    this.#b = b;
  }

  #hashSet(set: ReadonlySet<unknown>): void {
    const isOrdered = this.#detail === 'whole';
    let a = 0;
    let b = 0;
    for (const item of set) {
      this.#hash(item);
      a = ((isOrdered ? mixA(a, 1) : a) + bagWordA(this.#a)) | 0;
      b = ((isOrdered ? mixB(b, 1) : b) + bagWordB(this.#b)) | 0;
    }
    this.#a = a;
    this.#b = b;
  }

  #hashSequence(items: readonly unknown[]): void {
    let a = EMPTY_SEQUENCE.a ^ items.length;
    let b = EMPTY_SEQUENCE.b ^ items.length;
    // Iterate by index, because arrays may have holes.
    for (let index = 0; index < items.length; index += 1) {
      this.#hash(items[index]);
      a = mixA(a, this.#a);
      b = mixB(b, this.#b);
    }
    this.#a = a;
    this.#b = b;
  }

  /** Returns null if the field is ignored. */
  #ofName(name: string): FieldName | null {
    let lanes = this.#names.get(name);
    if (lanes === undefined) {
      const isTime = name.endsWith('Us') && this.#detail !== 'whole';
      const isLeftOut = (isTime && this.#detail === 'state') || this.#ignored.has(name);
      lanes = isLeftOut ? null : { ...this.#ofString(name), isTime };
      this.#names.set(name, lanes);
    }
    return lanes;
  }

  #ofString(text: string): Lanes {
    let lanes = this.#strings.get(text);
    if (lanes === undefined) {
      let a = 0x811c9dc5 ^ text.length;
      let b = 0x01000193 + text.length;
      for (let at = 0; at < text.length; at += 1) {
        a = mixA(a, text.charCodeAt(at));
        b = mixB(b, text.charCodeAt(at));
      }
      lanes = { a, b };
      this.#strings.set(text, lanes);
    }
    return lanes;
  }
}

const EMPTY_SEQUENCE: Lanes = { a: 0x5b, b: 0x5d };
const EMPTY_BAG: Lanes = { a: 0, b: 0 };
const NULL: Lanes = { a: 0x4e554c4c, b: 0x6e756c6c };
const TRUE: Lanes = { a: 0x74727565, b: 0x65757274 };
const FALSE: Lanes = { a: 0x66616c73, b: 0x736c6166 };

/** Returns true for a plain object that has a field with one of these names. */
export function isConstant(object: object, names: readonly string[]): boolean {
  for (let index = 0; index < names.length; index += 1)
    if (names[index]! in object) return Object.getPrototypeOf(object) === Object.prototype;
  return false;
}
