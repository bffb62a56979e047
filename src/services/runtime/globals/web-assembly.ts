import { createNodeError } from '../../node-internals/index.ts';
import { serviceGlobal } from '../isolation/service-global.ts';

interface Types {
  readonly Module: new (bytes: unknown) => object;
  readonly Instance: new (module: object, imports?: unknown) => object;
  compile: unknown;
}

/**
 * Creates a `WebAssembly` namespace that compiles synchronously, because the host's background
 * threads take real time.
 */
export function createWebAssembly(): object {
  const host = (serviceGlobal as unknown as { readonly WebAssembly: Types }).WebAssembly;
  const { Module, Instance } = host;
  // These functions are async so that errors become rejections, as on the host.
  const compile = async (bytes: unknown): Promise<object> => Promise.resolve(new Module(bytes));
  const instantiate = async (source: unknown, imports?: unknown): Promise<object> => {
    if (source instanceof Module) return Promise.resolve(new Instance(source, imports));
    const module = new Module(source);
    return Promise.resolve({ module, instance: new Instance(module, imports) });
  };
  const overrides = {
    compile,
    instantiate,
    compileStreaming: async (response: unknown) => compile(await readBody(response)),
    instantiateStreaming: async (response: unknown, imports?: unknown) =>
      instantiate(await readBody(response), imports),
  };
  return Object.create(Object.prototype, {
    ...Object.getOwnPropertyDescriptors(host),
    ...Object.getOwnPropertyDescriptors(overrides),
  }) as object;
}

async function readBody(source: unknown): Promise<ArrayBuffer> {
  const response = (await source) as Response;
  if (Object.prototype.toString.call(response) !== '[object Response]')
    throw createNodeError(
      'ERR_INVALID_ARG_TYPE',
      'source',
      ['Response', 'Promise resolving to Response'],
      response,
    );
  const { headers, ok, status } = response;
  const type = headers.get('content-type');
  if (type !== 'application/wasm')
    throw createNodeError('ERR_WEBASSEMBLY_RESPONSE', `has unsupported MIME type '${type}'`);
  if (!ok) throw createNodeError('ERR_WEBASSEMBLY_RESPONSE', `has status code ${status}`);
  return response.arrayBuffer();
}
