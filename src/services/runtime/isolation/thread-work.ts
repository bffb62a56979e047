import { findCaller } from '../caller.ts';
import { withOverrides } from '../built-ins/with-overrides.ts';

type AnyFunction = (...args: unknown[]) => unknown;

/** Records an unsupported feature, and returns the error to throw. */
type Reject = (feature: string, advice: string) => Error;

/**
 * Handles add-ons that work in their own threads. Such work completes in real time, usually after
 * the run, so its result must not reach the service.
 */
export class ThreadWork {
  readonly #reject: Reject;
  readonly #packages = new Set<string>();
  readonly #callbacks = new WeakMap<object, AnyFunction>();
  #rejection: Error | null = null;

  constructor(reject: Reject) {
    this.#reject = reject;
  }

  /** Makes the run inconclusive. Returns false if no package can have started the work. */
  readonly report = (): boolean => {
    const { packageName } = findCaller();
    if (packageName === null && this.#packages.size === 0) return false;
    this.#rejection = this.#reject(
      'a native background thread',
      `Skip the call to ${packageName ?? [...this.#packages].join(' or ')} in simulations, for example with an environment variable, or move that work behind an http() mock.`,
    );
    return true;
  };

  /** Makes the functions of an add-on throw, instead of completing later, if they start a thread. */
  watch(packageName: string, addOn: unknown): unknown {
    this.#packages.add(packageName);
    if (typeof addOn !== 'object' || addOn === null) return addOn;
    // Classes are left alone, because add-ons check the identity of their constructors.
    const functions = Object.entries(Object.getOwnPropertyDescriptors(addOn))
      .filter(([name, { value }]) => typeof value === 'function' && !/^[A-Z]/.test(name))
      .map(([name, { value }]) => [name, this.#watchFunction(value as AnyFunction)] as const);
    return withOverrides(addOn, Object.fromEntries(functions));
  }

  #watchFunction(native: AnyFunction): AnyFunction {
    const apply = (_: AnyFunction, self: unknown, args: unknown[]): unknown => {
      const before = this.#rejection;
      const wrapped = args.map((one) =>
        typeof one === 'function' ? this.#wrapCallback(one as AnyFunction) : one,
      );
      const result = Reflect.apply(native, self, wrapped);
      if (this.#rejection === null || this.#rejection === before) return result;
      if (result instanceof Promise) result.catch(() => undefined);
      throw this.#rejection;
    };
    return new Proxy(native, { apply });
  }

  #wrapCallback(callback: AnyFunction): AnyFunction {
    const apply = (_: AnyFunction, self: unknown, args: unknown[]): unknown =>
      this.#rejection === null ? Reflect.apply(callback, self, args) : undefined;
    if (!this.#callbacks.has(callback))
      this.#callbacks.set(callback, new Proxy(callback, { apply }));
    return this.#callbacks.get(callback)!;
  }

  /** A process whose callbacks are dropped cannot be used for another run. */
  get isReusable(): boolean {
    return this.#rejection === null;
  }
}
