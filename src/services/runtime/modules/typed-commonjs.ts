import type { CommonJsModule } from './loader-interfaces.ts';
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
  const loaded: unknown[] = [];
  const views = syntax.requests.map((_, index) => createImportView(() => loaded[index]));
  const body = (create as (...views: object[]) => Generator<unknown, void>)(...views);
  const exports = module.exports as object;
  Object.defineProperty(exports, '__esModule', { value: true, configurable: true });
  const getters = body.next().value as Readonly<Record<string, () => unknown>>;
  const defineExport = (name: string, get: () => unknown): void => {
    if (!Object.hasOwn(exports, name))
      Object.defineProperty(exports, name, { get, enumerable: true, configurable: true });
  };
  for (const [name, get] of Object.entries(getters)) defineExport(name, get);
  for (const { name, request, imported } of syntax.forwarded)
    defineExport(name, () => (views[request] as Values)[imported]);
  syntax.requests.forEach(({ specifier }, index) => {
    const value = require(specifier);
    loaded[index] = value;
    if (!syntax.stars.includes(index) || value === null || typeof value !== 'object') return;
    for (const name of Object.keys(value))
      if (name !== 'default') defineExport(name, () => (value as Values)[name]);
  });
  body.next();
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
      if (name === '*')
        return isModule || typeof value === 'function' ? value : { ...value, default: value };
      return value[name as string];
    },
  });
}
