/**
 * The real globals, captured before any run can replace them. Only deliberate uses should import
 * these.
 */
export const HostDate = Date;
export const hostNextTick = process.nextTick.bind(process);
export const hostStructuredClone = structuredClone;
export const hostQueueMicrotask = queueMicrotask;

type Method = (...args: unknown[]) => unknown;

// A run replaces these classes, and the guard replaces their methods.
const HostWeakRef = WeakRef;
const HostRegistry = FinalizationRegistry;
const deref = Reflect.get(WeakRef.prototype, 'deref') as Method;
const register = Reflect.get(FinalizationRegistry.prototype, 'register') as Method;
const unregister = Reflect.get(FinalizationRegistry.prototype, 'unregister') as Method;

/**
 * Returns a weak getter for `owner` that bypasses the guard. Use it only for things that cannot
 * affect a run, such as native memory.
 */
export function createWeakGetter<T extends object>(owner: T): () => T | undefined {
  const reference = new HostWeakRef(owner);
  return () => Reflect.apply(deref, reference, []) as T | undefined;
}

export class HostFinalizer<T extends object> {
  readonly #registry: FinalizationRegistry<T>;

  constructor(free: (held: T) => void) {
    this.#registry = new HostRegistry(free);
  }

  /** Frees `held` after `owner` has been garbage collected. */
  freeAfter(owner: object, held: T): void {
    Reflect.apply(register, this.#registry, [owner, held, held]);
  }

  /** Unregisters a value that has already been freed. */
  unregister(held: T): void {
    Reflect.apply(unregister, this.#registry, [held]);
  }
}
