type Properties = ReadonlyMap<PropertyKey, PropertyDescriptor>;

/** One change to a shared object. An undefined `property` means that the key was deleted. */
export interface Patch {
  readonly target: WatchedObject;
  readonly key: PropertyKey;
  readonly property: PropertyDescriptor | undefined;
}

// This code runs while a process's patches are in place, so it captures the original functions.
const { defineProperty, deleteProperty, getOwnPropertyDescriptor, ownKeys } = Reflect;
const { is, keys } = Object;

/**
 * Tracks changes to a shared object, relative to the baseline properties that a fresh process sees.
 */
export class WatchedObject {
  /** Forces a comparison of descriptors, because the quick check sees only plain assignments. */
  isSuspect = false;
  readonly #object: Record<PropertyKey, unknown>;
  #baseline: Properties = new Map();
  #writableKeys: PropertyKey[] = [];
  #writableValues: unknown[] = [];
  #enumerableCount = 0;

  constructor(object: object) {
    this.#object = object as Record<PropertyKey, unknown>;
  }

  hasInBaseline(key: PropertyKey): boolean {
    return this.#baseline.has(key);
  }

  /** Records the current properties as the baseline. */
  resetBaseline(): void {
    if (this.#baseline.size > 0 && !this.#hasChanged(true)) return;
    this.isSuspect = false;
    this.#baseline = this.#readProperties();
    const writable = [...this.#baseline].filter(([, property]) => property.writable === true);
    this.#writableKeys = writable.map(([key]) => key);
    this.#writableValues = writable.map(([, property]) => property.value as unknown);
    this.#enumerableCount = keys(this.#object).length;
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
   * keys.
   */
  #hasChanged(isThorough: boolean): boolean {
    const object = this.#object;
    if (this.isSuspect || keys(object).length !== this.#enumerableCount) return true;
    const names = this.#writableKeys;
    for (let at = 0; at < names.length; at += 1)
      if (!is(object[names[at]!], this.#writableValues[at])) return true;
    return isThorough && ownKeys(object).length !== this.#baseline.size;
  }

  #readProperties(): Properties {
    const object = this.#object;
    return new Map(ownKeys(object).map((key) => [key, getOwnPropertyDescriptor(object, key)!]));
  }

  #put(key: PropertyKey, property: PropertyDescriptor | undefined): void {
    if (property === undefined) deleteProperty(this.#object, key);
    else defineProperty(this.#object, key, property);
  }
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
