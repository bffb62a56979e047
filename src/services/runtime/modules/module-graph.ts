// Overview: A CommonJS and ES module loader that gives each simulated process its own module
// instances. `resolver.ts` follows the Node.js resolution algorithm, and compiled code is cached.

import { dirname, resolve } from 'node:path';

import { type CommonJs, createCommonJsLoader } from './common-js.ts';
import type { HandlerCoverage } from './error-handlers/handler-coverage.ts';
import { EsModules } from './es-modules.ts';
import type { AddOnLoader, OnEvaluated, PackageLoads } from './loader-interfaces.ts';
import { moduleError } from './module-error.ts';
import { HostFiles, type ModuleFiles } from './module-files.ts';
import { Resolver } from './resolver.ts';
import {
  Compiler,
  type RegisterFile,
  type SetGlobal,
  type SourceFormat,
  type SourceUnit,
  getSourceFormat,
} from './source-unit.ts';
import { isTypeScript } from './typescript/source-files.ts';
import { ProjectPaths } from '../paths/project-paths.ts';

/** The environment that a process provides to its modules. */
export interface ModuleEnvironment {
  /**
   * Values that replace the host's globals in module code, such as `Date`, `process` and
   * `globalThis`.
   */
  readonly globals: Readonly<Record<string, unknown>>;
  /**
   * Returns the process's version of a built-in module, named without `node:`. Throws if the module
   * is not allowed. The graph provides `module` itself.
   */
  builtin(name: string): unknown;
  /**
   * Source of module files. Defaults to the host's disk. Share one `HostFiles` to read each file
   * only once.
   */
  readonly files?: ModuleFiles;
  /** If omitted, modules see their real paths. */
  readonly paths?: ProjectPaths;
  /** The export conditions of `node --conditions`. */
  readonly conditions?: readonly string[] | undefined;
  /** The folders of `NODE_PATH`, which `require` searches after `node_modules`. */
  readonly globalPaths?: readonly string[];
  readonly packages?: PackageLoads;
  /** If omitted, native add-ons cannot be loaded. */
  readonly addOns?: AddOnLoader;
  /** Additional exports of `node:module`. */
  readonly moduleFunctions?: Readonly<Record<string, unknown>>;
  /** Called before the code of a file runs. */
  readonly onLoad?: () => void;
  readonly onEvaluated?: OnEvaluated;
  /** Called if no `node_modules` has a package. It may throw a more accurate error. */
  readonly onMissingPackage?: (name: string) => void;
  /** Returns the record of the error handlers that ran, if the current run keeps one. */
  readonly findCoverage?: () => HandlerCoverage | null;
}

const NO_ADD_ONS: AddOnLoader = {
  load: (file) => {
    throw moduleError('ERR_DLOPEN_DISABLED', `Cannot load the native add-on ${file}`);
  },
  substitute: () => undefined,
};

const IDENTIFIER = /^[\p{ID_Start}$_][\p{ID_Continue}$]*$/u;
/**
 * Names that are invalid as function parameters, or that would change the meaning of the code if
 * shadowed.
 */
const NO_PARAMETERS = new Set(['undefined', 'NaN', 'Infinity', 'eval', 'arguments']);

/** The module graph of one process. Compiled code is shared by all processes in this thread. */
export class ModuleGraph {
  readonly #files: ModuleFiles;
  readonly #resolver: Resolver;
  readonly #compiler: Compiler;
  readonly #commonJs: CommonJs;
  readonly #esModules: EsModules;
  readonly #packages: PackageLoads | undefined;
  readonly #findCoverage: ModuleEnvironment['findCoverage'];
  readonly #names: readonly string[];
  readonly #initialGlobals: ModuleEnvironment['globals'];
  readonly #assignedGlobals = new Map<string, unknown>();
  #setters: { readonly path: string; readonly set: SetGlobal }[] = [];

  constructor(environment: ModuleEnvironment) {
    this.#files = environment.files ?? new HostFiles();
    this.#packages = environment.packages;
    this.#findCoverage = environment.findCoverage;
    this.#resolver = new Resolver(
      this.#files,
      environment.conditions,
      environment.onMissingPackage,
    );
    const names = Object.keys(environment.globals).filter(
      (name) => IDENTIFIER.test(name) && !NO_PARAMETERS.has(name),
    );
    this.#compiler = Compiler.for(names);
    this.#names = names;
    this.#initialGlobals = environment.globals;
    const shared = {
      paths: environment.paths ?? ProjectPaths.UNCHANGED,
      files: this.#files,
      resolver: this.#resolver,
      readGlobals: ({ globals }: SourceUnit) => globals.map((name) => this.#readGlobal(name)),
      packages: environment.packages,
      onEvaluated: environment.onEvaluated,
      registerSetter: (path: string): RegisterFile => {
        environment.onLoad?.();
        return (set, variables = []) => {
          if (set !== null) this.#setters.push({ path, set });
          else if (this.#packages?.has(path) === true) this.#packages.track(variables);
        };
      },
    };
    const graph = {
      import: (specifier: string, from: string, options?: unknown) =>
        this.#esModules.import(specifier, from, options),
      require: (path: string) => this.#esModules.require(path),
    };
    this.#commonJs = createCommonJsLoader({
      ...shared,
      esModules: graph,
      globalPaths: environment.globalPaths ?? [],
      addOns: environment.addOns ?? NO_ADD_ONS,
      builtin: (name) => (name === 'module' ? this.#commonJs.Module : environment.builtin(name)),
      compile: (path, text) => this.#compile(path, text),
    });
    this.#esModules = new EsModules({
      ...shared,
      commonJs: this.#commonJs,
      getUnit: (path) => this.#compile(path, this.#files.read(path)),
    });
    Object.assign(this.#commonJs.Module, environment.moduleFunctions);
    Object.defineProperty(this.#commonJs.Module, 'syncBuiltinESMExports', {
      value: () => {
        this.#esModules.syncBuiltins();
      },
      enumerable: true,
    });
  }

  /** The value of `require.main`: the entry module, if it is CommonJS. */
  get main(): unknown {
    return this.#commonJs.main;
  }

  /**
   * Loads the entry as `node entry.js` would. Returns its exports, or a promise for them if it uses
   * top-level await.
   */
  start(entry: string): unknown {
    const path = this.#entryPath(resolve(entry));
    return this.#isEsModule(path)
      ? this.#esModules.start(path)
      : this.#commonJs.start(path).exports;
  }

  /** Returns true if the entry is an ES module, which Node.js runs in a promise job. */
  isEsModule(entry: string): boolean {
    return this.#isEsModule(this.#entryPath(resolve(entry)));
  }

  #isEsModule(path: string): boolean {
    // Node.js detects the syntax only after a hook has compiled the file.
    if (this.#commonJs.hasScriptHook && path.endsWith('.js') && this.#getFormat(path) === 'detect')
      return false;
    return !/\.(?:json|node)$/.test(path) && this.#getUnit(path).format === 'module';
  }

  /**
   * Changes the value of an injected global in all loaded files. Returns false if the loader does
   * not inject that name.
   */
  assign(name: string, value: unknown): boolean {
    if (!this.#names.includes(name)) return false;
    if (Object.is(this.#readGlobal(name), value)) return true;
    this.#assignedGlobals.set(name, value);
    for (const { set } of this.#setters) set(name, value);
    return true;
  }

  /** Unloads all modules except installed packages, so that the program can be started again. */
  unloadUserModules(): void {
    const isPackage = (path: string): boolean => this.#packages?.has(path) === true;
    this.#setters = this.#setters.filter(({ path }) => isPackage(path));
    this.#commonJs.unloadUserModules(isPackage);
    this.#esModules.unloadUserModules(isPackage);
  }

  /** Calls `require(specifier)` as if from the file `from`. */
  require(specifier: string, from: string): unknown {
    return this.#commonJs.requireFrom(from)(specifier);
  }

  /** Calls `import(specifier)` as if from the file `from`. */
  import(specifier: string, from: string): Promise<unknown> {
    return this.#esModules.import(specifier, from);
  }

  #readGlobal(name: string): unknown {
    return this.#assignedGlobals.has(name)
      ? this.#assignedGlobals.get(name)
      : this.#initialGlobals[name];
  }

  #entryPath(path: string): string {
    const extensions = ['.js', '.json', '.node', '.ts', '.mts', '.cts', '.tsx'];
    const found = this.#resolver.require(path, path, [], extensions);
    if (found !== null) return found;
    const folder = dirname(path);
    const where =
      this.#files.kind(folder) === 'folder'
        ? ''
        : ` The directory ${folder} does not exist either.`;
    throw moduleError(
      'MODULE_NOT_FOUND',
      `Cannot find module '${path}': the entry file does not exist.${where} Check the path and its spelling.`,
      Error,
      { requireStack: [] },
    );
  }

  #getUnit(path: string): SourceUnit {
    return this.#compile(path, this.#files.read(path));
  }

  #getFormat(path: string): SourceFormat {
    return getSourceFormat(path, () => this.#resolver.packages.findScope(dirname(path)));
  }

  #compile(path: string, text: string): SourceUnit {
    const format = this.#getFormat(path);
    const transpiled = isTypeScript(path) ? this.#files.typescript.transpile(path, text) : null;
    const coverage = this.#findCoverage?.() ?? null;
    const unit = this.#compiler.compile(path, text, format, transpiled, coverage !== null);
    const { handlers } = unit;
    if (coverage === null || handlers === undefined) return unit;
    return { ...unit, bind: (...values) => unit.bind(coverage.addFile(handlers), ...values) };
  }
}
