type Owner = Record<string | symbol, unknown>;

/** A property of the host that something of the guard's stands in for while a run goes on. */
export class GuardedProperty {
  readonly #owners: readonly string[];
  readonly #name: string;
  /** The names that lead there from the global object, for people without `prototype`. */
  readonly path: readonly string[];
  /** Made once, for all runs: they only put it in place. */
  readonly #standIn: PropertyDescriptor;
  #owner: Owner | null = null;
  #own: PropertyDescriptor | undefined;
  #isInPlace = false;
  /** Whether a run goes on. After it the stand-in answers as the host does: code may have kept it, or it stays in place. */
  isGuarded = false;

  /** `owner`: the names that lead there from the global object, with dots. */
  constructor(owner: string, name: string, standIn: (property: GuardedProperty) => object) {
    this.#owners = owner === '' ? [] : owner.split('.');
    this.#name = name;
    this.path = [...this.#owners, name].filter((part) => part !== 'prototype');
    this.#standIn = { ...standIn(this), configurable: true };
  }

  get label(): string {
    return this.path.join('.');
  }

  /** What the host has there, whether or not the guard's stands in its place. */
  get original(): unknown {
    let own = this.#own;
    for (let at: object | null = this.#owner; own === undefined && at !== null;) {
      at = Object.getPrototypeOf(at) as object | null;
      own = at === null ? undefined : Object.getOwnPropertyDescriptor(at, this.#name);
    }
    return (own?.get === undefined ? own?.value : own.get.call(this.#owner)) as unknown;
  }

  /** Does nothing where the host has no such property, or keeps it. */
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
    // Most properties can simply be set, which takes a tenth of the time.
    if (own?.writable === true && 'value' in this.#standIn) {
      owner[this.#name] = this.#standIn.value;
      return;
    }
    this.#standIn.enumerable = own?.enumerable ?? false;
    Object.defineProperty(owner, this.#name, this.#standIn);
  }

  /** The run is over, and the stand-in stays for the next one; what a program has put there instead goes with the run. */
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
