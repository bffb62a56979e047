/** Reads an exported value where it lives. One getter for each: whoever has the same one has the same binding. */
export type Binding = () => unknown;
type Found = Binding | 'ambiguous' | null;

/** A module as others import it: its names, and the namespace that shows them. */
export abstract class ModuleRecord {
  readonly url: string;
  /** `import * as namespace` */
  readonly namespace = Object.create(null) as Readonly<Record<string, unknown>>;
  /** What importing code reads from: the exports, and `*`, which no export is called by this loader's code. */
  readonly view: object = Object.create(this.namespace, {
    '*': { value: this.namespace },
  }) as object;
  readonly whole: Binding = () => this.namespace;
  readonly #found = new Map<string, Found>();
  #isShown = false;

  constructor(url: string) {
    this.url = url;
  }

  /** The exported names; `seen`: modules of a ring of `export *` that were asked before. */
  abstract names(seen?: Set<ModuleRecord>): string[];
  /** Runs what is no ES module, at the first call. ES modules are run by the evaluator. */
  run(): void {}
  protected abstract find(name: string, seen: Set<string>): Found;

  /** The binding behind a name: `null` if there is none, `ambiguous` if two `export *` give different ones. */
  resolve(name: string, seen = new Set<string>()): Found {
    const known = this.#found.get(name);
    if (known !== undefined) return known;
    const place = `${this.url}\0${name}`;
    if (seen.has(place)) return null;
    const isWhole = seen.size === 0;
    const found = this.find(name, seen.add(place));
    // Within a ring an answer may be that of a part only.
    if (isWhole) this.#found.set(name, found);
    return found;
  }

  /** Fills the namespace. All modules of the graph must have their bindings by now. */
  show(): void {
    if (this.#isShown) return;
    this.#isShown = true;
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

/** What is no ES module: CommonJS, JSON, Node's built-ins. Its values are copied when it has run. */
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

  /** Copies the values again: `syncBuiltinESMExports`. */
  refresh(): void {
    Object.defineProperties(this.#values, Object.getOwnPropertyDescriptors(this.#load()));
  }
}
