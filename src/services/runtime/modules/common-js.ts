import hostModule, { builtinModules } from 'node:module';
import { dirname, extname, isAbsolute, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import type {
  AddOnLoader,
  CommonJsModule,
  CommonJsSide,
  EsModuleSide,
  OnEvaluated,
  PackageLoads,
} from './loader-interfaces.ts';
import { moduleError, pointAtImport } from './module-error.ts';
import type { ModuleFiles } from './module-files.ts';
import type { RegisterFile, SourceUnit } from './source-unit.ts';
import { builtinName, type Resolver } from './resolver.ts';
import { linkTypeScriptModule } from './typed-commonjs.ts';
import { isTypeScript } from './typescript/source-files.ts';

/**
 * Modules that only install a TypeScript compiler, such as `ts-node/register`. This loader compiles
 * TypeScript itself, whereas they would check types or spawn esbuild at every start of a process.
 */
const TYPESCRIPT_REGISTRATION =
  /\/node_modules\/(?:ts-node\/register\/[\w-]+\.js|tsx\/dist\/cjs\/index\.cjs)$/;

type Handler = (module: CommonJsModule & Compiling, filename: string) => void;
interface Compiling {
  _compile(content: string, filename: string): unknown;
}
interface Require {
  (specifier: string): unknown;
  resolve: {
    (specifier: string, options?: { readonly paths?: readonly string[] }): string;
    paths(specifier: string): string[] | null;
  };
  main: CommonJsModule | undefined;
  extensions: Record<string, Handler>;
  cache: Record<string, CommonJsModule | undefined>;
}

export interface CommonJsDeps {
  readonly files: ModuleFiles;
  readonly resolver: Resolver;
  readonly globals: readonly unknown[];
  readonly globalPaths: readonly string[];
  readonly registerSetter: (path: string) => RegisterFile;
  readonly esModules: EsModuleSide;
  readonly packages: PackageLoads | undefined;
  readonly onEvaluated: OnEvaluated | undefined;
  readonly addOns: AddOnLoader;
  builtin(name: string): unknown;
  compile(path: string, text: string): SourceUnit;
}

export interface CommonJs extends CommonJsSide {
  /**
   * The value of `require('node:module')`. As in Node.js, every `require` goes through its methods,
   * which packages may patch.
   */
  readonly Module: object;
  readonly main: CommonJsModule | undefined;
  /** Whether the program has replaced the handler of `.js` files, as a compiler does. */
  readonly hasScriptHook: boolean;
  start(path: string): CommonJsModule;
  requireFrom(path: string): Require;
  /** Evicts all modules except those of installed packages from the cache. */
  unloadUserModules(isPackage: (path: string) => boolean): void;
}

/** Creates the CommonJS loader of one process. */
export function createCommonJsLoader(deps: CommonJsDeps): CommonJs {
  const { files, resolver, esModules, globalPaths } = deps;
  let main: CommonJsModule | undefined;

  class Module implements CommonJsModule, Compiling {
    static readonly Module = Module;
    static _cache = Object.create(null) as Record<string, Module | undefined>;
    static _pathCache = Object.create(null) as Record<string, string>;
    static _extensions = Object.create(null) as Record<string, Handler>;
    static globalPaths: string[] = [...globalPaths];
    static builtinModules = builtinModules;
    static isBuiltin = hostModule.isBuiltin;

    id: string;
    path: string;
    exports: unknown = {};
    filename: string | null = null;
    loaded = false;
    children: CommonJsModule[] = [];
    paths: string[] = [];
    declare parent: CommonJsModule | null | undefined;

    constructor(id = '', parent?: CommonJsModule | null) {
      this.id = id;
      this.path = dirname(id);
      Object.defineProperty(this, 'parent', { value: parent, writable: true, configurable: true });
      parent?.children.push(this);
    }

    static _load(request: string, parent?: CommonJsModule | null, isMain = false): unknown {
      if (request.startsWith('node:')) return deps.builtin(request.slice(5));
      const substitute = deps.addOns.substitute(request, parent?.filename ?? '');
      if (substitute !== undefined) return substitute;
      const filename = Module._resolveFilename(request, parent, isMain);
      const cached = Module._cache[filename];
      const isPackage = deps.packages?.isLoading === false && deps.packages.has(filename);
      if (cached !== undefined) {
        if (isPackage) deps.packages.request(filename);
        if (parent != null && !parent.children.includes(cached)) parent.children.push(cached);
        return cached.exports;
      }
      const builtin = builtinName(filename);
      if (builtin !== null) return deps.builtin(builtin);
      const module = new Module(filename, parent);
      if (isMain) {
        main = module;
        module.id = '.';
      }
      Module._cache[filename] = module;
      let isDone = false;
      try {
        if (isPackage)
          deps.packages.load(filename, () => {
            module.load(filename);
          });
        else module.load(filename);
        isDone = true;
      } finally {
        if (!isDone) {
          Reflect.deleteProperty(Module._cache, filename);
          const at = parent?.children.indexOf(module) ?? -1;
          if (at !== -1) parent?.children.splice(at, 1);
        }
      }
      return module.exports;
    }

    static _resolveFilename(
      request: string,
      parent?: CommonJsModule | null,
      _isMain?: boolean,
      options?: { readonly paths?: readonly string[] },
    ): string {
      if (builtinName(request) !== null) return request;
      const from = parent?.filename ?? join(parent?.path ?? '.', 'noop.js');
      const extensions = Object.keys(Module._extensions);
      const searchPaths = options?.paths;
      const found =
        searchPaths === undefined
          ? resolver.require(
              request,
              resolve(from),
              [...(parent?.paths ?? []), ...globalPaths],
              extensions,
            )
          : firstFound(searchPaths, (searchPath) => {
              const inside = join(resolve(searchPath), 'noop.js');
              return resolver.require(
                request,
                inside,
                [...resolver.packageFolders(resolve(searchPath)), ...globalPaths],
                extensions,
              );
            });
      if (found !== null) return found;
      const requireStack: string[] = [];
      for (let at = parent; at != null; at = at.parent) requireStack.push(at.filename ?? at.id);
      const stack =
        requireStack.length === 0 ? '' : `\nRequire stack:\n- ${requireStack.join('\n- ')}`;
      const error = new Error(
        `Cannot find module '${request}'${stack}\n${files.typescript.getNotFoundHint(request, resolve(from))}`,
      );
      // The loader requires the imports of a TypeScript file, so no frame is in that file.
      if (isTypeScript(from) && files.kind(from) === 'file')
        pointAtImport(error, from, files.read(from), request);
      throw Object.assign(error, { code: 'MODULE_NOT_FOUND', requireStack });
    }

    static _nodeModulePaths(from: string): string[] {
      return resolver.packageFolders(from);
    }

    static _resolveLookupPaths(request: string, parent?: CommonJsModule): string[] | null {
      if (builtinName(request) !== null) return null;
      return /^\.{1,2}(?:\/|$)/.test(request)
        ? [parent?.path ?? '.']
        : [...(parent?.paths ?? []), ...globalPaths];
    }

    static _findPath(request: string, paths: readonly string[]): string | false {
      const extensions = Object.keys(Module._extensions);
      const found = firstFound(isAbsolute(request) ? [''] : paths, (folder) =>
        resolver.require(resolve(folder, request), '/', [], extensions),
      );
      return found ?? false;
    }

    static createRequire(from: string | URL): Require {
      const path = typeof from === 'string' && isAbsolute(from) ? from : pathOfUrl(from);
      const module = new Module(path);
      module.filename = /[\\/]$/.test(path) ? join(path, 'noop.js') : path;
      module.paths = resolver.packageFolders(dirname(module.filename));
      return makeRequire(module);
    }

    static _preloadModules(requests: readonly string[] = []): void {
      for (const request of requests) Module._load(request, main, false);
    }

    load(filename: string): void {
      this.filename = filename;
      this.paths = Module._nodeModulePaths(dirname(filename));
      const loadScript = Module._extensions['.js']!;
      if (TYPESCRIPT_REGISTRATION.test(filename.replaceAll('\\', '/')))
        for (const extension of ['.ts', '.tsx']) Module._extensions[extension] = loadScript;
      else (Module._extensions[extname(filename)] ?? loadScript)(this, filename);
      this.loaded = true;
    }

    require(specifier: string): unknown {
      if (typeof specifier !== 'string')
        throw moduleError(
          'ERR_INVALID_ARG_TYPE',
          `The "id" argument must be of type string. Received ${String(specifier)}`,
          TypeError,
        );
      if (specifier === '')
        throw moduleError(
          'ERR_INVALID_ARG_VALUE',
          `The argument 'id' must be a non-empty string. Received ''`,
          TypeError,
        );
      return Module._load(specifier, this, false);
    }

    _compile(content: string, filename: string): unknown {
      const unit = deps.compile(filename, content);
      if (unit.format === 'module') {
        this.exports = esModules.require(filename);
        return undefined;
      }
      const importCall = (specifier: string, options?: unknown): Promise<unknown> =>
        esModules.import(specifier, filename, options);
      const run = unit.bind(...deps.globals, deps.registerSetter(filename), importCall) as (
        ...args: unknown[]
      ) => unknown;
      const require = makeRequire(this);
      const result = run.call(
        this.exports,
        this.exports,
        require,
        this,
        filename,
        dirname(filename),
      );
      if (unit.format === 'typed') linkTypeScriptModule(unit.syntax!, result, this, require);
      deps.onEvaluated?.(filename, this.exports, (exports) => {
        this.exports = exports;
      });
      return result;
    }
  }

  const compileScript: Handler = (module, filename) => {
    module._compile(files.read(filename), filename);
  };
  Module._extensions['.js'] = compileScript;
  Module._extensions['.json'] = (module, filename) => {
    try {
      module.exports = JSON.parse(files.read(filename).replace(/^\uFEFF/, ''));
    } catch (error) {
      (error as Error).message = `${filename}: ${(error as Error).message}`;
      throw error;
    }
  };
  Module._extensions['.node'] = (module, filename) => {
    module.exports = deps.addOns.load(filename);
  };

  function makeRequire(module: Module): Require {
    const require = (specifier: string): unknown => module.require(specifier);
    const resolveFrom = (
      specifier: string,
      options?: { readonly paths?: readonly string[] },
    ): string => Module._resolveFilename(specifier, module, false, options);
    return Object.assign(require, {
      resolve: Object.assign(resolveFrom, {
        paths: (specifier: string) => Module._resolveLookupPaths(specifier, module),
      }),
      main,
      extensions: Module._extensions,
      cache: Module._cache,
    });
  }

  // Named imports such as `import { createRequire } from 'node:module'` see only enumerable
  // properties.
  for (const name of Object.getOwnPropertyNames(Module))
    if (!['length', 'name', 'prototype'].includes(name))
      Object.defineProperty(Module, name, { enumerable: true });
  // These exports do not depend on the process, so they come from the host's module.
  for (const name of ['SourceMap', 'findSourceMap', 'wrap', 'constants', 'stripTypeScriptTypes']) {
    const value = (hostModule as unknown as Record<string, unknown>)[name];
    if (value !== undefined)
      Object.defineProperty(Module, name, { value, enumerable: true, writable: true });
  }

  return {
    Module,
    get main() {
      return main;
    },
    get hasScriptHook() {
      return Module._extensions['.js'] !== compileScript;
    },
    start(path) {
      // Packages such as `config` register ts-node unless they find this handler.
      if (isTypeScript(path))
        Module._extensions['.ts'] ??= (module, filename) => {
          Module._extensions['.js']!(module, filename);
        };
      Module._load(path, null, true);
      return main!;
    },
    load(path) {
      const known = Module._cache[path];
      if (known !== undefined) return known;
      // Hold on to the exports, because a module may delete itself from the cache.
      const exports = Module._load(path, undefined, false);
      return Module._cache[path] ?? Object.assign(new Module(path), { exports, loaded: true });
    },
    loaded: (path) => Module._cache[path],
    resolve(specifier, from) {
      return Module._resolveFilename(specifier, fileModule(from));
    },
    builtin: (name) => deps.builtin(name),
    requireFrom: (path) => Module.createRequire(path),
    unloadUserModules: (isPackage) => {
      main = undefined;
      for (const [path, module] of Object.entries(Module._cache))
        if (!isPackage(path) || module?.loaded !== true)
          Reflect.deleteProperty(Module._cache, path);
    },
  };

  function fileModule(path: string): Module {
    const module = new Module(path);
    module.filename = path;
    module.paths = resolver.packageFolders(dirname(path));
    return module;
  }
}

function firstFound(
  searchPaths: readonly string[],
  find: (searchPath: string) => string | null,
): string | null {
  for (const searchPath of searchPaths) {
    const found = find(searchPath);
    if (found !== null) return found;
  }
  return null;
}

function pathOfUrl(from: string | URL): string {
  try {
    return fileURLToPath(from);
  } catch {
    throw moduleError(
      'ERR_INVALID_ARG_VALUE',
      `The argument 'filename' must be a file URL object, file URL string, or absolute path string. Received ${String(from)}`,
      TypeError,
    );
  }
}
