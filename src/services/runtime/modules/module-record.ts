import { getOrCreate } from '../../../util/index.ts';

/**
 * A getter for a live export. Each export has exactly one getter, so two bindings are the same if
 * their getters are.
 */
export type Binding = () => unknown;
type Namespace = Readonly<Record<string, unknown>>;
type Found = Binding | 'ambiguous' | null;

/** A module as its importers see it: its exported names and its namespace object. */
export abstract class ModuleRecord {
  readonly url: string;
  /**
   * The object that rewritten imports read from. It has the exports that were imported by name, plus
   * the namespace under the key `*`.
   */
  readonly view: object = Object.create(null, { '*': { get: () => this.namespace } }) as object;
  readonly namespaceBinding: Binding = () => this.namespace;
  readonly #found = new Map<string, Found>();
  #namespace: Namespace | undefined;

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

  /**
   * The object that `import * as namespace` returns. All modules in the graph must already be
   * instantiated.
   */
  get namespace(): Namespace {
    if (this.#namespace !== undefined) return this.#namespace;
    const namespace = Object.create(null) as Namespace;
    for (const name of [...new Set(this.names())].sort(byCodeUnits)) this.#define(namespace, name);
    Object.defineProperty(namespace, Symbol.toStringTag, { value: 'Module' });
    return (this.#namespace = Object.preventExtensions(namespace));
  }

  addToView(name: string): void {
    if (!(name in this.view)) this.#define(this.view, name);
  }

  #define(target: object, name: string): void {
    const binding = this.resolve(name);
    if (typeof binding === 'function')
      Object.defineProperty(target, name, { get: binding, enumerable: true });
  }
}

const byCodeUnits = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** A CommonJS, JSON or built-in module. Its exported values are copied once it has run. */
export class ValueRecord extends ModuleRecord {
  readonly #names: ReadonlySet<string>;
  readonly #bindings = new Map<string, Binding>();
  readonly #load: () => Readonly<Record<string, unknown>>;
  #values: Namespace | undefined;
  #error: { readonly value: unknown } | null = null;

  constructor(
    url: string,
    names: ReadonlySet<string>,
    load: () => Readonly<Record<string, unknown>>,
  ) {
    super(url);
    this.#load = load;
    this.#names = names;
  }

  names(): string[] {
    return [...this.#names];
  }

  protected find(name: string): Binding | null {
    if (!this.#names.has(name)) return null;
    return getOrCreate(this.#bindings, name, () => () => this.#values?.[name]);
  }

  override run(): void {
    if (this.#error !== null) throw this.#error.value;
    try {
      if (this.#values === undefined) this.refresh();
    } catch (value) {
      this.#error = { value };
      throw value;
    }
  }

  /** Copies the values again, for `syncBuiltinESMExports`. */
  refresh(): void {
    this.#values = this.#load();
  }
}
