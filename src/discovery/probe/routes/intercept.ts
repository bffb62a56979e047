import { attempt } from '../fields/patch.ts';

export type AnyFunction = (...args: unknown[]) => unknown;

export interface CallHooks<Self> {
  /** May change the arguments in place. */
  readonly before?: (self: Self, args: unknown[]) => void;
  readonly after?: (self: Self, args: unknown[], result: unknown) => void;
}

/** Returns a function with the same name, length and properties. Errors of the hooks are ignored. */
export function watchCalls<Self>(target: unknown, { before, after }: CallHooks<Self>): AnyFunction {
  return new Proxy(target as AnyFunction, {
    apply(original, self: Self, args: unknown[]) {
      attempt(() => before?.(self, args));
      const result = Reflect.apply(original, self, args);
      attempt(() => after?.(self, args, result));
      return result;
    },
  });
}

/** Does nothing if `owner` has no such method. */
export function watchMethod<Self>(owner: unknown, name: string, hooks: CallHooks<Self>): void {
  const methods = owner as Record<string, unknown> | undefined;
  if (typeof methods?.[name] === 'function') methods[name] = watchCalls(methods[name], hooks);
}

/** Returns the prototype of an exported class: the module's own value, or a named export. */
export function findPrototype(exports: unknown, name?: string): object | undefined {
  const value = name === undefined ? exports : (exports as Record<string, unknown>)[name];
  return typeof value === 'function' ? (value.prototype as object) : undefined;
}
