/** The host's own, as they were before any run: what a simulated process gets of them, it gets knowingly. */
export const HostDate = Date;
export const hostNextTick = process.nextTick.bind(process);
export const hostQueueMicrotask = queueMicrotask;

type Method = (...given: unknown[]) => unknown;

// A run replaces them for simulated code.
const deref = Reflect.get(WeakRef.prototype, 'deref') as Method;
const register = Reflect.get(FinalizationRegistry.prototype, 'register') as Method;
const unregister = Reflect.get(FinalizationRegistry.prototype, 'unregister') as Method;

/** What holds on to nothing, and how it is told that `owner` is gone: for what is not the run's, as native memory. */
export function weakly<T extends object>(owner: T): () => T | undefined {
  const reference = new WeakRef(owner);
  return () => Reflect.apply(deref, reference, []) as T | undefined;
}

export class Forgotten<T extends object> {
  readonly #registry: FinalizationRegistry<T>;

  constructor(free: (held: T) => void) {
    this.#registry = new FinalizationRegistry(free);
  }

  /** Frees `held` when nobody knows `owner` any more. */
  freeAfter(owner: object, held: T): void {
    Reflect.apply(register, this.#registry, [owner, held, held]);
  }

  /** It has been freed. */
  drop(held: T): void {
    Reflect.apply(unregister, this.#registry, [held]);
  }
}
