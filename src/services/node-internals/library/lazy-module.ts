/** A module that is loaded when one of its exports is first read. */
export function createLazyModule(load: () => object): Readonly<Record<string, unknown>> {
  return new Proxy({}, { get: (_, key) => Reflect.get(load(), key) as unknown });
}
