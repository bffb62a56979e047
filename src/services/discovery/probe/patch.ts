// Overview: Wraps the methods of a service's packages. A failure in a listener never reaches the
// service, and a method that the installed version lacks is skipped.

export type Method = (this: unknown, ...args: unknown[]) => unknown;

/** Receives the result or the error of a call. A promise is awaited first. */
type OnOutcome = (outcome: unknown) => void;

interface CallHooks<Self> {
  /** May change the arguments in place. */
  readonly before?: (self: Self, args: unknown[]) => void;
  readonly after?: (self: Self, args: unknown[], result: unknown) => void;
}

/** Several files of a package may export the same class. */
const wrappers = new WeakSet<Method>();

export function attempt<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

/** Follows a dotted path such as `Model.prototype`. Returns undefined if a step is missing. */
export function readPath(root: unknown, path: string): unknown {
  return path
    .split('.')
    .reduce((value, key) => (value as Record<string, unknown> | undefined)?.[key], root);
}

/** Replaces an own method or getter. */
export function wrapMethod(owner: unknown, name: string, wrap: (original: Method) => Method): void {
  const descriptor = Reflect.getOwnPropertyDescriptor(Object(owner) as object, name) ?? {};
  const kind = 'value' in descriptor ? 'value' : 'get';
  const original = Reflect.get(descriptor, kind) as Method | undefined;
  if (typeof original !== 'function' || wrappers.has(original)) return;
  const wrapper = wrap(original);
  wrappers.add(wrapper);
  Reflect.defineProperty(owner as object, name, { [kind]: wrapper });
}

/** Returns a function with the same name, length and properties. */
export function watchCalls<Self>(target: unknown, { before, after }: CallHooks<Self>): Method {
  return new Proxy(target as Method, {
    apply(original, self: Self, args: unknown[]) {
      attempt(() => before?.(self, args));
      const result = Reflect.apply(original, self, args);
      attempt(() => after?.(self, args, result));
      return result;
    },
  });
}

export function watchMethod<Self>(owner: unknown, name: string, hooks: CallHooks<Self>): void {
  wrapMethod(owner, name, (original) => watchCalls(original, hooks));
}

/** Calls `listener` before each call of a method. It may return a listener for the outcome. */
export function observeCalls(
  owner: unknown,
  name: string,
  listener: (self: never, ...args: never[]) => unknown,
): void {
  wrapMethod(owner, name, (original) => {
    return function (...args) {
      const onOutcome = attempt(() => listener(this as never, ...(args as never[])));
      if (typeof onOutcome !== 'function') return original.apply(this, args);
      return reportOutcome(() => original.apply(this, args), onOutcome as OnOutcome);
    };
  });
}

/** Like `observeCalls`, for an inherited method. Other users of the base class are unaffected. */
export function observeInherited(
  owner: unknown,
  name: string,
  listener: (self: never, ...args: never[]) => unknown,
): void {
  if (!Object.hasOwn(owner as object, name)) {
    const base = Object.getPrototypeOf(owner) as Record<string, Method>;
    const value: Method = function (...args) {
      return base[name]!.apply(this, args);
    };
    Reflect.defineProperty(owner as object, name, { value, writable: true, configurable: true });
  }
  observeCalls(owner, name, listener);
}

function reportOutcome(call: () => unknown, onOutcome: OnOutcome): unknown {
  const pass = (outcome: unknown): unknown => {
    attempt(() => {
      onOutcome(outcome);
    });
    return outcome;
  };
  const rethrow = (error: unknown): never => {
    throw pass(error);
  };
  try {
    const result = call();
    // The service gets the derived promise, so that a rejection that it ignores stays unhandled.
    return result instanceof Promise ? result.then(pass, rethrow) : pass(result);
  } catch (error) {
    return rethrow(error);
  }
}

/** Replaces the result of a method or getter, unless `map` returns undefined. */
export function mapResults(
  owner: unknown,
  name: string,
  map: (result: never, self: never, ...args: never[]) => unknown,
): void {
  wrapMethod(owner, name, (original) => {
    return function (...args) {
      const result = original.apply(this, args);
      return attempt(() => map(result as never, this as never, ...(args as never[]))) ?? result;
    };
  });
}
