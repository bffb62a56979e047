import { basename, dirname, isAbsolute, join } from 'node:path/posix';

import { hostModule } from './host-loader.ts';
import type {
  FindTracingChannel,
  AddOnLoader,
  CommonJsModule,
  CommonJsSide,
  EsModuleSide,
  OnEvaluated,
  PackageLoads,
  Reject,
  TypeScriptRules,
} from './loader-interfaces.ts';
import { moduleError, pointAtImport } from './module-error.ts';
import type { ModuleFiles } from './module-files.ts';
import { refuseIfHostImports } from './refuse-import.ts';
import type { RegisterFile, SourceFormat, SourceUnit } from './source-unit.ts';
import { builtinName, type Resolver } from './resolver.ts';
import { linkTypeScriptModule } from './typed-commonjs.ts';
import { isTypeScript, listPackageFolders } from './typescript/source-files.ts';
import type { ProjectPaths } from '../paths/project-paths.ts';
import { fileUrlToPosixPath } from '../../node-internals/index.ts';
import { getOrCreate } from '../../../util/index.ts';

/**
 * Modules that only install a TypeScript compiler, such as `ts-node/register`. This loader compiles
 * TypeScript itself, whereas they would check types or spawn esbuild at every start of a process.
 */
const TYPESCRIPT_REGISTRATION =
  /\/node_modules\/(?:ts-node\/register\/[\w-]+\.js|tsx\/dist\/cjs\/index\.cjs)$/;

type Handler = (module: CommonJsModule & Compiling, filename: string) => void;
interface Compiling {
  _compile(content: string, filename: string, format?: string): unknown;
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
  readonly paths: ProjectPaths;
  readonly resolver: Resolver;
  readonly readGlobals: (unit: SourceUnit) => unknown[];
  readonly globalPaths: readonly string[];
  readonly registerSetter: (path: string) => RegisterFile;
  readonly esModules: EsModuleSide;
  readonly packages: PackageLoads | undefined;
  readonly onEvaluated: OnEvaluated | undefined;
  readonly findTracingChannel: FindTracingChannel | undefined;
  readonly addOns: AddOnLoader;
  readonly typescript: TypeScriptRules;
  readonly reject: Reject;
  builtin(name: string): unknown;
  getFormat(path: string): SourceFormat;
  compile(path: string, text: string, format: SourceFormat): SourceUnit;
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
  /** Loads a module of `--require`, as if from the file `from`. */
  preload(specifier: string, from: string): void;
  /** Evicts all modules except those of installed packages from the cache. */
  unloadUserModules(isPackage: (path: string) => boolean): void;
}

/**
 * Creates the CommonJS loader of one process. `Module` has the paths that the process sees, whereas
 * `deps` and the methods of the result take real ones.
 */
export function createCommonJsLoader(deps: CommonJsDeps): CommonJs {
  const { files, resolver, esModules, globalPaths, paths } = deps;
  const resolve = (...parts: string[]): string =>
    (deps.builtin('path') as typeof import('node:path')).resolve(...parts);
  let main: CommonJsModule | undefined;
  let isPreloading = false;

  class Module implements CommonJsModule, Compiling {
    static readonly Module = Module;
    static _cache = Object.create(null) as Record<string, Module | undefined>;
    static _pathCache = Object.create(null) as Record<string, string>;
    static _extensions = Object.create(null) as Record<string, Handler>;
    static globalPaths: string[] = [...globalPaths];
    static builtinModules = hostModule.builtinModules;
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

    get isPreloading(): boolean {
      return isPreloading;
    }

    static _load(request: string, parent?: CommonJsModule | null, isMain = false): unknown {
      if (request.startsWith('node:')) return deps.builtin(request.slice(5));
      const substitute = deps.addOns.substitute(request, parent?.filename ?? '');
      if (substitute !== undefined) return substitute;
      const filename = Module._resolveFilename(request, parent, isMain);
      const cached = Module._cache[filename];
      const file = paths.toHost(filename);
      const isPackage = deps.packages?.isLoading === false && deps.packages.has(file);
      if (cached !== undefined) {
        if (isPackage) deps.packages.request(file);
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
          deps.packages.load(file, () => {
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
      if (hostModule.isBuiltin(request)) return request;
      if (options?.paths !== undefined && !Array.isArray(options.paths))
        throw moduleError(
          'ERR_INVALID_ARG_VALUE',
          "The property 'options.paths' is invalid",
          TypeError,
        );
      const filename = resolve(parent?.filename ?? join(parent?.path ?? '.', 'noop.js'));
      const found =
        options?.paths === undefined
          ? find(request, filename, parent?.paths ?? [])
          : firstFound(options.paths, (folder) =>
              find(request, resolve(folder, 'noop.js'), listSearchFolders(resolve(folder))),
            );
      if (found !== null) return found;
      const from = paths.toHost(filename);
      const requireStack: string[] = [];
      for (let at = parent; at != null; at = at.parent) requireStack.push(at.filename ?? at.id);
      const stack =
        requireStack.length === 0 ? '' : `\nRequire stack:\n- ${requireStack.join('\n- ')}`;
      const error = new Error(
        `Cannot find module '${request}'${stack}\n${resolver.getNotFoundHint(paths.toHost(request), from)}`,
      );
      // The loader requires the imports of a TypeScript file, so no frame is in that file.
      if (deps.typescript.isCompiled && isTypeScript(from) && files.kind(from) === 'file')
        pointAtImport(error, filename, files.read(from), request);
      throw Object.assign(error, { code: 'MODULE_NOT_FOUND', requireStack });
    }

    static _nodeModulePaths(from: string): string[] {
      return [...listSearchFolders(resolve(from))];
    }

    static _resolveLookupPaths(request: string, parent?: CommonJsModule): string[] | null {
      if (builtinName(request) !== null) return null;
      return /^\.{1,2}(?:\/|$)/.test(request)
        ? [parent?.path ?? '.']
        : [...(parent?.paths ?? []), ...globalPaths];
    }

    static _findPath(request: string, folders: readonly string[]): string | false {
      const found = firstFound(isAbsolute(request) ? [''] : folders, (folder) =>
        find(resolve(folder, request), '/', []),
      );
      return found ?? false;
    }

    static createRequire(from: string | URL): Require {
      const path = typeof from === 'string' && isAbsolute(from) ? from : pathOfUrl(from);
      const module = new Module(path);
      module.filename = /[\\/]$/.test(path) ? join(path, 'noop.js') : path;
      module.paths = [...listSearchFolders(dirname(module.filename))];
      return makeRequire(module);
    }

    static _preloadModules(requests: readonly string[] = []): void {
      for (const request of requests) Module._load(request, main, false);
    }

    load(filename: string): void {
      this.filename = filename;
      this.paths = Module._nodeModulePaths(dirname(filename));
      if (TYPESCRIPT_REGISTRATION.test(filename)) {
        deps.typescript.isCompiled = true;
        for (const extension of ['.ts', '.tsx'])
          Module._extensions[extension] = Module._extensions['.js']!;
      } else findHandler(filename)(this, filename);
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
      const channel = deps.findTracingChannel?.('module.require');
      if (channel === undefined) return Module._load(specifier, this, false);
      const message = { parentFilename: this.filename, id: specifier };
      return channel.traceSync(() => Module._load(specifier, this, false), message);
    }

    /** Without a format, the syntax decides, whatever the file's name and package say. */
    _compile(content: string, filename: string, format?: string): unknown {
      const file = paths.toHost(filename);
      const isKnown = format === 'module' || format === 'commonjs';
      const unit = deps.compile(file, content, isKnown ? format : 'detect');
      if (unit.format === 'module') {
        this.exports = esModules.require(file, unit);
        return undefined;
      }
      const run = unit.bind(
        ...deps.readGlobals(unit),
        deps.registerSetter(file),
        ...esModules.createHelpers(file, unit),
      ) as (...args: unknown[]) => unknown;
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
      deps.onEvaluated?.(file, this.exports, (exports) => {
        this.exports = exports;
      });
      return result;
    }
  }

  const compileScript: Handler = (module, filename) => {
    const file = paths.toHost(filename);
    const format = deps.getFormat(file);
    module._compile(files.read(file), filename, format === 'detect' ? undefined : format);
  };
  Module._extensions['.js'] = compileScript;
  Module._extensions['.json'] = (module, filename) => {
    try {
      module.exports = JSON.parse(files.read(paths.toHost(filename)));
    } catch (error) {
      (error as Error).message = `${filename}: ${(error as Error).message}`;
      throw error;
    }
  };
  Module._extensions['.node'] = (module, filename) => {
    module.exports = deps.addOns.load(paths.toHost(filename));
  };

  /** The longest extension that has a handler wins, as `.test.js` does over `.js`. */
  function findHandler(filename: string): Handler {
    const name = basename(filename);
    for (let at = name.indexOf('.', 1); at !== -1; at = name.indexOf('.', at + 1)) {
      const handler = Module._extensions[name.slice(at)];
      if (handler !== undefined) return handler;
    }
    return Module._extensions['.js']!;
  }

  function find(request: string, filename: string, searched: readonly string[]): string | null {
    // The real file has other ancestors, so the default folders are replaced as a whole.
    const defaults = listSearchFolders(dirname(filename));
    const lookIn = [...searched, ...globalPaths].flatMap((folder) => {
      if (!searched.includes(defaults[0]!) || !defaults.includes(folder))
        return paths.toHost(resolve(folder));
      return folder === defaults[0] ? listRealFolders(paths.toHost(dirname(filename))) : [];
    });
    try {
      const extensions = Object.keys(Module._extensions);
      const found = resolver.require(
        paths.toHost(request),
        paths.toHost(filename),
        lookIn,
        extensions,
      );
      return found && paths.fromHost(found);
    } catch (error) {
      // `require` resolves "imports" and "exports" as `import` does.
      const asImport = { specifier: request, attributes: {} };
      refuseIfHostImports(error, asImport, paths.toHost(filename), deps.reject);
      throw paths.toSimulatedError(error);
    }
  }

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
      if (deps.typescript.isCompiled && isTypeScript(path))
        Module._extensions['.ts'] ??= (module, filename) => {
          Module._extensions['.js']!(module, filename);
        };
      Module._load(paths.fromHost(path), null, true);
      return main!;
    },
    load(file) {
      const path = paths.fromHost(file);
      const known = Module._cache[path];
      if (known !== undefined) return known;
      // Hold on to the exports, because a module may delete itself from the cache.
      const exports = Module._load(path, undefined, false);
      return Module._cache[path] ?? Object.assign(new Module(path), { exports, loaded: true });
    },
    resolve(specifier, from) {
      return paths.toHost(Module._resolveFilename(specifier, fileModule(paths.fromHost(from))));
    },
    builtin: (name) => deps.builtin(name),
    requireFrom: (path) => Module.createRequire(paths.fromHost(path)),
    preload(specifier, from) {
      isPreloading = true;
      try {
        Module.createRequire(paths.fromHost(from))(specifier);
      } finally {
        isPreloading = false;
      }
    },
    unloadUserModules: (isPackage) => {
      main = undefined;
      for (const [path, module] of Object.entries(Module._cache))
        if (!isPackage(paths.toHost(path)) || module?.loaded !== true)
          Reflect.deleteProperty(Module._cache, path);
    },
  };

  function fileModule(path: string): Module {
    const module = new Module(path);
    module.filename = path;
    module.paths = [...listSearchFolders(dirname(path))];
    return module;
  }
}

const searchFolders = new Map<string, readonly string[]>();
const realFolders = new Map<string, readonly string[]>();

/** Returns the default `module.paths` in a simulated folder. */
function listSearchFolders(folder: string): readonly string[] {
  return getOrCreate(searchFolders, folder, () => [
    ...(basename(folder) === 'node_modules' ? [] : [join(folder, 'node_modules')]),
    ...(dirname(folder) === folder ? [] : listSearchFolders(dirname(folder))),
  ]);
}

function listRealFolders(folder: string): readonly string[] {
  return getOrCreate(realFolders, folder, () => listPackageFolders(folder));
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
    return fileUrlToPosixPath(from);
  } catch {
    throw moduleError(
      'ERR_INVALID_ARG_VALUE',
      `The argument 'filename' must be a file URL object, file URL string, or absolute path string. Received ${String(from)}`,
      TypeError,
    );
  }
}
