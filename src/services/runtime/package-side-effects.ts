import type { ProcessRng } from './globals/random.ts';
import type { PackageLoads } from './modules/loader-interfaces.ts';
import type { ModuleVariable } from './modules/module-variables.ts';
import { isInstalled } from './modules/typescript/source-files.ts';

/** Matches the root of a package, such as `/app/node_modules/@scope/name/`. */
const PACKAGE_ROOT = /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+[\\/]/;

type Listener = (...args: unknown[]) => void;
type Values = Map<ModuleVariable, unknown>;

/** The effects of loading one file, including the files that it loaded in turn. */
interface LoadEffects {
  /** The number of random values consumed. */
  readonly draws: number;
  /** The new values of variables of files that were already loaded. */
  readonly assigned: Values;
}

/**
 * Records the side effects that installed packages have while they load: `process` listeners, new
 * globals, assigned variables and random numbers consumed. A reused process replays these effects.
 */
export class PackageSideEffects implements PackageLoads {
  /**
   * Root of the program's own package if it is installed under `node_modules`, as a CLI is. Null
   * for project code.
   */
  readonly #program: string | null;
  readonly #process: NodeJS.Process;
  readonly #globals: object;
  readonly #rng: ProcessRng;
  /** The globals before any code was loaded. */
  #initialGlobals: PropertyDescriptorMap = {};
  /** The globals that packages added, replaced or deleted (undefined) while they loaded. */
  readonly #changedGlobals = new Map<PropertyKey, PropertyDescriptor | undefined>();
  readonly #listeners: (readonly [name: string, listener: Listener])[] = [];
  readonly #effects = new Map<string, LoadEffects>();
  /** The top-level variables of packages, with their values after loading. */
  readonly #variables: Values = new Map();
  /** The variables of the files that are loading now. Null if no package is loading. */
  #loading: ModuleVariable[] | null = null;
  #resetsVariables = true;
  /** The packages that have been required since the process last started. */
  readonly #required = new Set<string>();

  constructor(entry: string, process: NodeJS.Process, globals: object, rng: ProcessRng) {
    this.#program = PACKAGE_ROOT.exec(entry)?.[0] ?? null;
    this.#process = process;
    this.#globals = globals;
    this.#rng = rng;
  }

  /** Records the globals that {@link start} restores. */
  saveGlobals(): void {
    this.#initialGlobals = Object.getOwnPropertyDescriptors(this.#globals);
  }

  has(path: string): boolean {
    return isInstalled(path) && (this.#program === null || !path.startsWith(this.#program));
  }

  get isLoading(): boolean {
    return this.#loading !== null;
  }

  load(path: string, work: () => void): void {
    const { stream } = this.#rng;
    const { draws } = stream;
    const listeners = this.#listListeners();
    const globals: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(this.#globals);
    const values = readValues([...this.#variables.keys()]);
    const created: ModuleVariable[] = [];
    this.#loading = created;
    try {
      work();
    } finally {
      this.#loading = null;
      this.track(created);
    }
    const assigned = [...readValues([...values.keys()])].filter(
      ([variable, value]) => !Object.is(value, values.get(variable)),
    );
    this.#effects.set(path, { draws: stream.draws - draws, assigned: new Map(assigned) });
    this.#required.add(path);
    const before = new Set(listeners.map(([, listener]) => listener));
    this.#listeners.push(...this.#listListeners().filter(([, listener]) => !before.has(listener)));
    for (const key of new Set([globals, this.#globals].flatMap(Reflect.ownKeys))) {
      const now = Reflect.getOwnPropertyDescriptor(this.#globals, key);
      if (!isSame(now, globals[key])) this.#changedGlobals.set(key, now);
    }
  }

  track(variables: readonly ModuleVariable[]): void {
    if (this.#loading !== null) this.#loading.push(...variables);
    else
      for (const [variable, value] of readValues(variables)) this.#variables.set(variable, value);
  }

  request(path: string): void {
    const effects = this.#effects.get(path);
    if (effects === undefined || this.#required.has(path)) return;
    this.#required.add(path);
    for (let { draws } = effects; draws > 0; draws -= 1) this.#rng.stream.below(1);
    if (this.#resetsVariables) writeValues(effects.assigned);
  }

  /** Restores the variables, globals and listeners when the process is reused. */
  start(resetsVariables: boolean): void {
    this.#required.clear();
    this.#resetsVariables = resetsVariables;
    if (resetsVariables) writeValues(this.#variables);
    const retained = { ...this.#initialGlobals };
    for (const [key, property] of this.#changedGlobals)
      if (property === undefined) Reflect.deleteProperty(retained, key);
      else retained[key] = property;
    for (const key of Reflect.ownKeys(this.#globals))
      if (!(key in retained)) Reflect.deleteProperty(this.#globals, key);
    for (const key of Reflect.ownKeys(retained)) {
      const now = Reflect.getOwnPropertyDescriptor(this.#globals, key);
      const { [key as string]: before } = retained;
      // `fetch` keeps its connection pool in such a property, and has just replaced it.
      if (now?.configurable === false) continue;
      if (!isSame(now, before)) Object.defineProperty(this.#globals, key, before!);
    }
    for (const [name, listener] of this.#listeners) this.#process.on(name, listener);
  }

  #listListeners(): (readonly [string, Listener])[] {
    return this.#process
      .eventNames()
      .flatMap((name) =>
        this.#process
          .rawListeners(name)
          .map((listener) => [name as string, listener as Listener] as const),
      );
  }
}

function isSame(one?: PropertyDescriptor, other?: PropertyDescriptor): boolean {
  if (one === undefined || other === undefined) return false;
  return Object.is(one.value, other.value) && one.get === other.get;
}

function readValues(variables: readonly ModuleVariable[]): Values {
  const values: Values = new Map();
  for (const variable of variables)
    try {
      values.set(variable, variable[0]());
    } catch {
      // The name only looked like a top-level variable.
    }
  return values;
}

/** Leaves unchanged variables alone, because some of them are constants. */
function writeValues(values: Values): void {
  for (const [[read, write], value] of values) if (!Object.is(read(), value)) write(value);
}
