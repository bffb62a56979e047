/**
 * Returns a view of `target` in which the members of `overrides` replace its own. Assignments go to
 * `overrides`. Methods stay bound to `target`, because they may use private fields.
 */
export function overlay<T extends object>(target: T, overrides: Partial<T>): T {
  return new Proxy(target, {
    get: (_, key) => {
      if (Object.hasOwn(overrides, key)) return Reflect.get(overrides, key) as unknown;
      const value: unknown = Reflect.get(target, key);
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
    set: (_, key, value) => Reflect.set(overrides, key, value),
  });
}
