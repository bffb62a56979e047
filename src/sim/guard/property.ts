type Owner = Record<string | symbol, unknown>;

/** A property of a real global object that the guard replaces during a run. */
export class GuardedProperty {
  readonly #owners: readonly string[];
  readonly #name: string;
  /** The property's path from the global object, without `prototype` segments. */
  readonly path: readonly string[];
  /** The replacement, which is created once and reused by all runs. */
  readonly #standIn: PropertyDescriptor;
  #owner: Owner | null = null;
  #own: PropertyDescriptor | undefined;
  #isInPlace = false;
  /**
   * Whether a run is active. Otherwise the replacement forwards to the original, because code may
   * still hold a reference to it.
   */
  isGuarded = false;

  /** `owner` is the dotted path from the global object to the object that has the property. */
  constructor(owner: string, name: string, standIn: (property: GuardedProperty) => object) {
    this.#owners = owner === '' ? [] : owner.split('.');
    this.#name = name;
    this.path = [...this.#owners, name].filter((part) => part !== 'prototype');
    this.#standIn = { ...standIn(this), configurable: true };
  }

  get label(): string {
    return this.path.join('.');
  }

  /** The real value of the property, even while it is replaced. */
  get original(): unknown {
    let own = this.#own;
    for (let at: object | null = this.#owner; own === undefined && at !== null;) {
      at = Object.getPrototypeOf(at) as object | null;
      own = at === null ? undefined : Object.getOwnPropertyDescriptor(at, this.#name);
    }
    return (own?.get === undefined ? own?.value : own.get.call(this.#owner)) as unknown;
  }

  /** Installs the replacement. Does nothing if the property is missing or not configurable. */
  guard(): void {
    if (!this.#isInPlace) this.#putInPlace();
    this.isGuarded = this.#isInPlace;
  }

  #putInPlace(): void {
    let owner = globalThis as unknown as Owner | undefined;
    for (const name of this.#owners) owner = owner?.[name] as Owner | undefined;
    if (owner === undefined || !(this.#name in owner)) return;
    const own = Object.getOwnPropertyDescriptor(owner, this.#name);
    if (own?.configurable === false) return;
    this.#owner = owner;
    this.#own = own;
    this.#isInPlace = true;
    // Plain assignment works for most properties and is ten times faster than `defineProperty`.
    if (own?.writable === true && 'value' in this.#standIn) {
      owner[this.#name] = this.#standIn.value;
      return;
    }
    this.#standIn.enumerable = own?.enumerable ?? false;
    Object.defineProperty(owner, this.#name, this.#standIn);
  }

  /**
   * Ends the run but leaves the replacement installed. If the program overwrote the property,
   * restores the original.
   */
  rest(): void {
    this.isGuarded = false;
    if (!this.#isInPlace || !('value' in this.#standIn)) return;
    if (this.#owner![this.#name] !== this.#standIn.value) this.putBack();
  }

  putBack(): void {
    this.isGuarded = false;
    if (!this.#isInPlace || this.#owner === null) return;
    this.#isInPlace = false;
    if (this.#own === undefined) Reflect.deleteProperty(this.#owner, this.#name);
    else if (this.#own.writable === true && 'value' in this.#standIn)
      this.#owner[this.#name] = this.#own.value;
    else Object.defineProperty(this.#owner, this.#name, this.#own);
  }
}
