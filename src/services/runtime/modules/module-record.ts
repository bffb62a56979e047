/**
 * A getter for a live export. Each export has exactly one getter, so two bindings are the same if
 * their getters are.
 */
export type Binding = () => unknown;
type Found = Binding | 'ambiguous' | null;

/** A module as its importers see it: its exported names and its namespace object. */
export abstract class ModuleRecord {
  readonly url: string;
  /** The object that `import * as namespace` returns. */
  readonly namespace = Object.create(null) as Readonly<Record<string, unknown>>;
  /**
   * The object that rewritten imports read from. It has all exports, plus the namespace under the
   * key `*`.
   */
  readonly view: object = Object.create(this.namespace, {
    '*': { value: this.namespace },
  }) as object;
  readonly namespaceBinding: Binding = () => this.namespace;
  readonly #found = new Map<string, Found>();
  #isPopulated = false;

  constructor(url: string) {
    this.url = url;
  }

  /**
   * Returns the exported names. `seen` holds the modules already visited, to break `export *`
   * cycles.
   */
  abstract names(seen?: Set<ModuleRecord>): string[];
  /**
   * Runs a module that is not an ES module, on the first call only. `Evaluator` runs ES modules.
   */
  run(): void {}
  protected abstract find(name: string, seen: Set<string>): Found;

  /**
   * Resolves an exported name. Returns null if it does not exist, and `ambiguous` if two `export *`
   * provide different bindings.
   */
  resolve(name: string, seen = new Set<string>()): Found {
    const known = this.#found.get(name);
    if (known !== undefined) return known;
    const key = `${this.url}\0${name}`;
    if (seen.has(key)) return null;
    const isTopLevel = seen.size === 0;
    const found = this.find(name, seen.add(key));
    // A nested result may be incomplete inside a cycle, so only top-level results are cached.
    if (isTopLevel) this.#found.set(name, found);
    return found;
  }

  /** Populates the namespace object. All modules in the graph must already be instantiated. */
  populateNamespace(): void {
    if (this.#isPopulated) return;
    this.#isPopulated = true;
    for (const name of [...new Set(this.names())].sort(byCodeUnits)) {
      const binding = this.resolve(name);
      if (typeof binding === 'function')
        Object.defineProperty(this.namespace, name, { get: binding, enumerable: true });
    }
    Object.defineProperty(this.namespace, Symbol.toStringTag, { value: 'Module' });
    Object.preventExtensions(this.namespace);
  }
}

const byCodeUnits = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** A CommonJS, JSON or built-in module. Its exported values are copied once it has run. */
export class ValueRecord extends ModuleRecord {
  readonly #values: Record<string, unknown> = Object.create(null) as Record<string, unknown>;
  readonly #bindings = new Map<string, Binding>();
  readonly #load: () => Readonly<Record<string, unknown>>;
  #isLoaded = false;

  constructor(url: string, names: Iterable<string>, load: () => Readonly<Record<string, unknown>>) {
    super(url);
    this.#load = load;
    for (const name of names) this.#bindings.set(name, () => this.#values[name]);
  }

  names(): string[] {
    return [...this.#bindings.keys()];
  }

  protected find(name: string): Binding | null {
    return this.#bindings.get(name) ?? null;
  }

  override run(): void {
    if (!this.#isLoaded) this.refresh();
    this.#isLoaded = true;
  }

  /** Copies the values again, for `syncBuiltinESMExports`. */
  refresh(): void {
    Object.defineProperties(this.#values, Object.getOwnPropertyDescriptors(this.#load()));
  }
}
