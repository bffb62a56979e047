type Class = (new (...args: unknown[]) => object) & { readonly prototype: object };

/**
 * Returns a proxy that loads an expensive class on first use. Modules capture their globals when
 * they load, so the proxy is permanent and becomes the `constructor` of the class's instances.
 */
export function createLazyClass(loadClass: () => unknown): unknown {
  let loaded: Class | undefined;
  const load = (): Class => {
    if (loaded !== undefined) return loaded;
    loaded = loadClass() as Class;
    Object.defineProperty(loaded.prototype, 'constructor', { value: proxy });
    return loaded;
  };
  // The target is a bound function because it is constructible and has no non-configurable
  // properties, which a proxy would have to report.
  const proxy: unknown = new Proxy(Object.bind(null), {
    construct: (_, args: unknown[], newTarget) =>
      Reflect.construct(load(), args, newTarget === proxy ? load() : newTarget) as object,
    apply: (_, self, args) => Reflect.apply(load(), self, args) as unknown,
    get: (_, key, receiver) => Reflect.get(load(), key, receiver) as unknown,
    set: (_, key, value, receiver) => Reflect.set(load(), key, value, receiver),
    has: (_, key) => key in load(),
    ownKeys: () => Reflect.ownKeys(load()),
    getOwnPropertyDescriptor: (_, key) => {
      const property = Reflect.getOwnPropertyDescriptor(load(), key);
      return property && { ...property, configurable: true };
    },
    defineProperty: (_, key, property) => Reflect.defineProperty(load(), key, property),
    deleteProperty: (_, key) => Reflect.deleteProperty(load(), key),
    getPrototypeOf: () => Reflect.getPrototypeOf(load()),
  });
  return proxy;
}
