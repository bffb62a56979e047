import type { CommonJsModule } from './loader-interfaces.ts';
import type { Bindings, BodyFunction } from './source-record.ts';
import type { EsModuleSyntax } from './syntax/es-module.ts';

type Values = Readonly<Record<string, unknown>>;

/**
 * Links a TypeScript file that uses `import` in a CommonJS package. As with a compiler that has
 * `esModuleInterop` enabled, each import becomes a `require` and each export a property of
 * `module.exports`.
 */
export function linkTypeScriptModule(
  syntax: EsModuleSyntax,
  create: unknown,
  module: CommonJsModule,
  require: (specifier: string) => unknown,
): void {
  const loaded = new Map<number, unknown>();
  // SWC hoists imports, so a file may also use one before its declaration.
  const load = (index: number): unknown => {
    if (!loaded.has(index)) loaded.set(index, require(syntax.requests[index]!.specifier));
    return loaded.get(index);
  };
  const views = syntax.requests.map((_, index) => createImportView(() => load(index)));
  let getters: Bindings = {};
  const link = (bindings: Bindings): void => {
    getters = bindings;
  };
  const body = (create as BodyFunction)(link, ...views) as Generator<unknown, void>;
  const exports = module.exports as object;
  Object.defineProperty(exports, '__esModule', { value: true, configurable: true });
  body.next();
  const defineExport = (name: string, get: () => unknown): void => {
    if (!Object.hasOwn(exports, name))
      Object.defineProperty(exports, name, { get, enumerable: true, configurable: true });
  };
  for (const [name, get] of Object.entries(getters)) defineExport(name, () => readExport(get));
  for (const { name, request, imported } of syntax.forwarded)
    defineExport(name, () =>
      loaded.has(request) ? (views[request] as Values)[imported] : undefined,
    );
  const advance = (index: number): IteratorResult<unknown> => {
    const value = load(index);
    if (syntax.stars.includes(index) && value !== null && typeof value === 'object')
      for (const name of Object.keys(value))
        if (name !== 'default') defineExport(name, () => (value as Values)[name]);
    return body.next();
  };
  for (let step = body.next() as IteratorResult<unknown>; step.done !== true;)
    step = advance(step.value as number);
}

/**
 * In an import cycle, a compiled export is undefined until its declaration has run. Decorator
 * metadata and NestJS's `forwardRef` rely on that.
 */
function readExport(get: () => unknown): unknown {
  try {
    return get();
  } catch {
    return undefined;
  }
}

/**
 * Creates the object that rewritten imports read from. `default` and `*` follow the
 * `esModuleInterop` rules.
 */
function createImportView(loaded: () => unknown): object {
  return new Proxy(Object.create(null) as object, {
    get(_, name) {
      const value = loaded() as Values | undefined;
      if (value === undefined) return undefined;
      const isModule = value['__esModule'] === true;
      if (name === 'default') return isModule ? value['default'] : value;
      if (name === '*') return isModule ? value : toNamespace(value);
      return value[name as string];
    },
  });
}

/** Projects without `esModuleInterop` call a namespace, or the methods that it inherits. */
function toNamespace(value: Values): unknown {
  if (typeof value === 'function') return value;
  const prototype = Reflect.getPrototypeOf(Object(value) as object);
  const isInstance =
    typeof value === 'object' && prototype !== null && Reflect.getPrototypeOf(prototype) !== null;
  if (!isInstance) return { ...value, default: value };
  return new Proxy(value, { get: (_, key) => (key === 'default' ? value : value[key as string]) });
}
