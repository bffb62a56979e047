import type { Chance } from './globals/chance.ts';
import type { PackageLoads } from './modules/loader-parts.ts';
import { isInstalled } from './modules/resolver.ts';

/** `/app/node_modules/@scope/name/` */
const OWN_PACKAGE = /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+[\\/]/;

type Listener = (...given: unknown[]) => void;

/**
 * What installed packages do to their process while they are loaded, beside what they export: they listen to `process`, add globals,
 * and draw numbers. A process that starts again with them has that, too, and nothing else of what was.
 */
export class PackageTraces implements PackageLoads {
  /** Where the program itself is installed, as a command is; null: it is the project's. */
  readonly #program: string | null;
  readonly #process: NodeJS.Process;
  readonly #globals: object;
  readonly #chance: Chance;
  /** The globals before any program. */
  readonly #first: PropertyDescriptorMap;
  readonly #added: PropertyDescriptorMap = {};
  readonly #listeners: (readonly [name: string, listener: Listener])[] = [];
  /** How many numbers each package drew. */
  readonly #draws = new Map<string, number>();
  /** Those of them that this start of the process has asked for. */
  readonly #asked = new Set<string>();

  constructor(entry: string, process: NodeJS.Process, globals: object, chance: Chance) {
    this.#program = OWN_PACKAGE.exec(entry)?.[0] ?? null;
    this.#process = process;
    this.#globals = globals;
    this.#chance = chance;
    this.#first = Object.getOwnPropertyDescriptors(globals);
  }

  has(path: string): boolean {
    return isInstalled(path) && (this.#program === null || !path.startsWith(this.#program));
  }

  load(path: string, work: () => void): void {
    const { stream } = this.#chance;
    const { draws } = stream;
    const listeners = this.#all();
    const globals = new Set(Reflect.ownKeys(this.#globals));
    work();
    this.#draws.set(path, stream.draws - draws);
    this.#asked.add(path);
    const before = new Set(listeners.map(([, listener]) => listener));
    this.#listeners.push(...this.#all().filter(([, listener]) => !before.has(listener)));
    for (const key of Reflect.ownKeys(this.#globals))
      if (!globals.has(key))
        this.#added[key] = Reflect.getOwnPropertyDescriptor(this.#globals, key)!;
  }

  request(path: string): void {
    if (this.#asked.has(path)) return;
    this.#asked.add(path);
    for (let draws = this.#draws.get(path) ?? 0; draws > 0; draws -= 1)
      this.#chance.stream.below(1);
  }

  /** The process starts again. */
  start(): void {
    this.#asked.clear();
    const kept = { ...this.#first, ...this.#added };
    for (const key of Reflect.ownKeys(this.#globals))
      if (!(key in kept)) Reflect.deleteProperty(this.#globals, key);
    for (const key of Reflect.ownKeys(kept)) {
      const now = Reflect.getOwnPropertyDescriptor(this.#globals, key);
      const { [key as string]: before } = kept;
      if (now === undefined || now.value !== before!.value || now.get !== before!.get)
        Object.defineProperty(this.#globals, key, before!);
    }
    for (const [name, listener] of this.#listeners) this.#process.on(name, listener);
  }

  #all(): (readonly [string, Listener])[] {
    return this.#process
      .eventNames()
      .flatMap((name) =>
        this.#process
          .rawListeners(name)
          .map((listener) => [name as string, listener as Listener] as const),
      );
  }
}
