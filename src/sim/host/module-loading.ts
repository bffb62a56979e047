import Module from 'node:module';

type Load = (request: string, ...rest: readonly unknown[]) => unknown;

/** Makes `require` call these loaders, by specifier, until the returned function is called. */
export function overrideRequire(overrides: Readonly<Record<string, () => unknown>>): () => void {
  const internal = Module as unknown as { _load: Load };
  const load = internal._load;
  internal._load = (request, ...rest) =>
    Object.hasOwn(overrides, request) ? overrides[request]!() : load.call(Module, request, ...rest);
  return () => {
    internal._load = load;
  };
}
