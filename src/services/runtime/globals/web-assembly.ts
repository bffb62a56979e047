interface Types {
  readonly Module: new (bytes: unknown) => object;
  readonly Instance: new (module: object, imports?: unknown) => object;
  compile: unknown;
}

/**
 * Creates a `WebAssembly` namespace that compiles synchronously, because the host's background
 * threads take real time.
 */
export function webAssembly(): object {
  const host = (globalThis as unknown as { readonly WebAssembly: Types }).WebAssembly;
  const { Module, Instance } = host;
  // These functions are async so that errors become rejections, as on the host.
  const compile = async (bytes: unknown): Promise<object> => Promise.resolve(new Module(bytes));
  const instantiate = async (source: unknown, imports?: unknown): Promise<object> => {
    if (source instanceof Module) return Promise.resolve(new Instance(source, imports));
    const module = new Module(source);
    return Promise.resolve({ module, instance: new Instance(module, imports) });
  };
  const bodyOf = async (answer: unknown): Promise<unknown> =>
    ((await answer) as { arrayBuffer(): Promise<ArrayBuffer> }).arrayBuffer();
  const own = {
    compile,
    instantiate,
    compileStreaming: async (answer: unknown) => compile(await bodyOf(answer)),
    instantiateStreaming: async (answer: unknown, imports?: unknown) =>
      instantiate(await bodyOf(answer), imports),
  };
  return Object.create(Object.prototype, {
    ...Object.getOwnPropertyDescriptors(host),
    ...Object.getOwnPropertyDescriptors(own),
  }) as object;
}
