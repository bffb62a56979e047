import type { ProcessRng } from './globals/random.ts';
import type { PackageLoads } from './modules/loader-interfaces.ts';
import { isInstalled } from './modules/typescript/source-files.ts';

/** Matches the root of a package, such as `/app/node_modules/@scope/name/`. */
const PACKAGE_ROOT = /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+[\\/]/;

type Listener = (...args: unknown[]) => void;

/**
 * Records the side effects that installed packages have while they load: `process` listeners, new
 * globals and random numbers consumed. A reused process replays these effects and retains nothing
 * else from earlier runs.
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
  readonly #initialGlobals: PropertyDescriptorMap;
  readonly #added: PropertyDescriptorMap = {};
  readonly #listeners: (readonly [name: string, listener: Listener])[] = [];
  /** Number of random values that each package consumed while loading. */
  readonly #draws = new Map<string, number>();
  /** The packages that have been required since the process last started. */
  readonly #required = new Set<string>();

  constructor(entry: string, process: NodeJS.Process, globals: object, rng: ProcessRng) {
    this.#program = PACKAGE_ROOT.exec(entry)?.[0] ?? null;
    this.#process = process;
    this.#globals = globals;
    this.#rng = rng;
    this.#initialGlobals = Object.getOwnPropertyDescriptors(globals);
  }

  has(path: string): boolean {
    return isInstalled(path) && (this.#program === null || !path.startsWith(this.#program));
  }

  load(path: string, work: () => void): void {
    const { stream } = this.#rng;
    const { draws } = stream;
    const listeners = this.#listListeners();
    const globals = new Set(Reflect.ownKeys(this.#globals));
    work();
    this.#draws.set(path, stream.draws - draws);
    this.#required.add(path);
    const before = new Set(listeners.map(([, listener]) => listener));
    this.#listeners.push(...this.#listListeners().filter(([, listener]) => !before.has(listener)));
    for (const key of Reflect.ownKeys(this.#globals))
      if (!globals.has(key))
        this.#added[key] = Reflect.getOwnPropertyDescriptor(this.#globals, key)!;
  }

  request(path: string): void {
    if (this.#required.has(path)) return;
    this.#required.add(path);
    for (let draws = this.#draws.get(path) ?? 0; draws > 0; draws -= 1) this.#rng.stream.below(1);
  }

  /** Restores the globals and listeners when the process is reused. */
  start(): void {
    this.#required.clear();
    const retained = { ...this.#initialGlobals, ...this.#added };
    for (const key of Reflect.ownKeys(this.#globals))
      if (!(key in retained)) Reflect.deleteProperty(this.#globals, key);
    for (const key of Reflect.ownKeys(retained)) {
      const now = Reflect.getOwnPropertyDescriptor(this.#globals, key);
      const { [key as string]: before } = retained;
      if (now === undefined || now.value !== before!.value || now.get !== before!.get)
        Object.defineProperty(this.#globals, key, before!);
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
