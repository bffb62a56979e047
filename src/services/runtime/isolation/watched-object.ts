import { compileFunction } from 'node:vm';

import { serviceGlobal } from './service-global.ts';

type Properties = ReadonlyMap<PropertyKey, PropertyDescriptor>;
type CheckFactory = (...constants: unknown[]) => () => boolean;

/** One change to a shared object. An undefined `property` means that the key was deleted. */
export interface Patch {
  readonly target: WatchedObject;
  readonly key: PropertyKey;
  readonly property: PropertyDescriptor | undefined;
}

// This code runs while a process's patches are in place, so it captures the original functions.
const {
  defineProperty,
  deleteProperty,
  getOwnPropertyDescriptor,
  getPrototypeOf,
  ownKeys,
  setPrototypeOf,
} = Reflect;
const { create, getOwnPropertySymbols, is, keys } = Object;

/** An object's prototype is tracked like a property with this key. */
const PROTOTYPE = Symbol('prototype');

/** Listing the symbols of every object would triple the time of the quick check. */
const CHECKED_FOR_SYMBOLS: ReadonlySet<object> = new Set(
  (['Object', 'Function', 'Array', 'String', 'Map', 'Set', 'Promise', 'Error'] as const).map(
    (name) => serviceGlobal[name].prototype as object,
  ),
);

/**
 * Tracks changes to a shared object, relative to the baseline properties that a fresh process sees.
 */
export class WatchedObject {
  /** Forces a comparison of descriptors, because the quick check sees only plain assignments. */
  isSuspect = false;
  readonly #object: Record<PropertyKey, unknown>;
  #baseline: Properties = new Map();
  #passesQuickCheck = (): boolean => false;
  /** By source text, so that a baseline with new values keeps its optimized code. */
  readonly #checkFactories = new Map<string, CheckFactory>();

  constructor(object: object) {
    this.#object = object as Record<PropertyKey, unknown>;
  }

  hasInBaseline(key: PropertyKey): boolean {
    return this.#baseline.has(key);
  }

  /** Records the current properties as the baseline. */
  resetBaseline(): void {
    makePropertiesFast(this.#object);
    if (this.#baseline.size > 0 && !this.#hasChanged(true)) return;
    this.isSuspect = false;
    this.#baseline = this.#readProperties();
    this.#passesQuickCheck = this.#compileQuickCheck();
  }

  /** Restores the baseline and appends what differed from it to `patches`. */
  takePatches(patches: Patch[], isThorough: boolean): void {
    if (!this.#hasChanged(isThorough)) return;
    this.isSuspect = false;
    const present = this.#readProperties();
    const take = (key: PropertyKey): void => {
      patches.push({ target: this, key, property: present.get(key) });
      this.#put(key, this.#baseline.get(key));
    };
    for (const [key, property] of present)
      if (!isSame(this.#baseline.get(key), property)) take(key);
    for (const key of this.#baseline.keys()) if (!present.has(key)) take(key);
  }

  apply({ key, property }: Patch): void {
    this.isSuspect = true;
    this.#put(key, property);
  }

  /**
   * Runs at every switch between processes. Only a thorough check detects added or removed symbol
   * keys, except on {@link CHECKED_FOR_SYMBOLS}.
   */
  #hasChanged(isThorough: boolean): boolean {
    if (this.isSuspect || !this.#passesQuickCheck()) return true;
    return isThorough && ownKeys(this.#object).length + 1 !== this.#baseline.size;
  }

  /**
   * Returns a function that compares the number of keys and each writable value with the baseline.
   * Generated code gives each property its own inline cache, which a loop over the keys cannot. One
   * function for all objects would be slower, because V8 would discard it whenever one changes.
   */
  #compileQuickCheck(): () => boolean {
    const constants: unknown[] = [];
    const name = (value: unknown): string => `c${constants.push(value) - 1}`;
    const object = name(this.#object);
    const listers = CHECKED_FOR_SYMBOLS.has(this.#object) ? [keys, getOwnPropertySymbols] : [keys];
    const tests = listers.map(
      (list) => `${name(list)}(${object}).length === ${list(this.#object).length}`,
    );
    tests.push(`${name(getPrototypeOf)}(${object}) === ${name(getPrototypeOf(this.#object))}`);
    for (const [key, { writable, value }] of this.#baseline) {
      if (writable !== true) continue;
      const keyText = typeof key === 'string' ? JSON.stringify(key) : name(key);
      tests.push(`${object}[${keyText}] === ${name(value)}`);
    }
    const source = `'use strict'; return () => ${tests.join(' && ')}`;
    const parameters = constants.map((_, at) => `c${at}`);
    const factory =
      this.#checkFactories.get(source) ?? (compileFunction(source, parameters) as CheckFactory);
    this.#checkFactories.set(source, factory);
    return factory(...constants);
  }

  #readProperties(): Properties {
    const object = this.#object;
    return new Map<PropertyKey, PropertyDescriptor>(
      ownKeys(object).map((key) => [key, getOwnPropertyDescriptor(object, key)!]),
    ).set(PROTOTYPE, { value: getPrototypeOf(object) });
  }

  #put(key: PropertyKey, property: PropertyDescriptor | undefined): void {
    if (property === undefined) deleteProperty(this.#object, key);
    else if (key === PROTOTYPE) setPrototypeOf(this.#object, property.value as object | null);
    else defineProperty(this.#object, key, property);
  }
}

/**
 * V8 stores a prototype that is unused, or has lost a property, as a hash table, whose keys it must
 * sort each time. Enumerating an object that inherits from it restores the cached list of keys.
 */
function makePropertiesFast(object: object): void {
  // eslint-disable-next-line @typescript-eslint/no-unused-vars
  for (const _key in create(object)) break;
}

function isSame(one: PropertyDescriptor | undefined, other: PropertyDescriptor): boolean {
  return (
    one !== undefined &&
    is(one.value, other.value) &&
    one.get === other.get &&
    one.set === other.set &&
    one.writable === other.writable &&
    one.enumerable === other.enumerable
  );
}
