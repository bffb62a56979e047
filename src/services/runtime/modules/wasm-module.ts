import { runInThisContext } from 'node:vm';

type Values = Readonly<Record<string, unknown>>;

interface Descriptor {
  readonly module: string;
  readonly name: string;
  readonly kind: string;
}

interface WebAssemblyApi {
  readonly Module: {
    new (bytes: Uint8Array, options: object): object;
    imports(module: object): Descriptor[];
    exports(module: object): Descriptor[];
  };
  readonly Instance: new (module: object, imports: object) => { readonly exports: Values };
  readonly LinkError: ErrorConstructor;
}

/** That of the realm in which services run, which differs from this file's under Jest. */
const wasm = runInThisContext('globalThis.WebAssembly') as WebAssemblyApi;
/** The exports of each instance, by its namespace. They have the `Global` objects themselves. */
const instances = new WeakMap<object, Values>();

export const hasWasmHeader = (text: string): boolean => text.startsWith('\0asm');

/** An imported WebAssembly module. As in Node.js, a generated ES module links it into the graph. */
export class WasmModule {
  /** The value of `import source`. */
  readonly compiled: object;
  /** The generated module. It passes the namespaces of its imports to `import.meta.instantiate`. */
  readonly facade: string;
  readonly #imports: readonly Descriptor[];
  readonly #exports: readonly Descriptor[];
  readonly #specifiers: readonly string[];

  constructor(bytes: Uint8Array, name: string) {
    try {
      this.compiled = new wasm.Module(bytes, {
        builtins: ['js-string'],
        importedStringConstants: 'wasm:js/string-constants',
      });
    } catch (error) {
      (error as Error).message = `${name}: ${(error as Error).message}`;
      throw error;
    }
    this.#imports = wasm.Module.imports(this.compiled);
    this.#exports = wasm.Module.exports(this.compiled);
    this.#specifiers = [...new Set(this.#imports.map(({ module }) => module))];
    const reserved =
      this.#specifiers.find((specifier) => specifier.startsWith('wasm-js:')) ??
      [...this.#imports, ...this.#exports].find((each) => /^wasm(?:-js)?:/.test(each.name))?.name;
    if (reserved !== undefined)
      throw new wasm.LinkError(`Invalid Wasm import or export name "${reserved}" in ${name}`);
    const imported = this.#specifiers.map((_, index) => `imported${index}`);
    const exported = this.#exports.map((_, index) => `exported${index}`);
    this.facade = [
      ...this.#specifiers.map(
        (from, at) => `import*as ${imported[at]} from${JSON.stringify(from)};`,
      ),
      ...this.#exports.map((each, at) => `export{${exported[at]} as${JSON.stringify(each.name)}};`),
      `const[${exported.join()}]=import.meta.instantiate(${imported.join()});`,
    ].join('');
  }

  /** Returns the exported values, in order. `own` is the namespace of the generated module. */
  instantiate(own: object, namespaces: readonly object[]): unknown[] {
    const imports = Object.fromEntries(
      namespaces.map((namespace, at) => [
        this.#specifiers[at]!,
        instances.get(namespace) ?? namespace,
      ]),
    );
    const { exports } = new wasm.Instance(this.compiled, imports);
    instances.set(own, exports);
    return this.#exports.map(({ name, kind }) =>
      kind === 'global' ? readGlobal(exports[name]) : exports[name],
    );
  }
}

function readGlobal(global: unknown): unknown {
  try {
    return (global as { readonly value: unknown }).value;
  } catch {
    return undefined; // JavaScript cannot read a v128.
  }
}
