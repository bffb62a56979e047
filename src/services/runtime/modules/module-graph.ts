// Overview: A CommonJS and ES module loader that gives each simulated process its own module
// instances. `resolver.ts` follows the Node.js resolution algorithm, and compiled code is cached.

import { dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

import { AmbientGuard } from '../../../sim/index.ts';
import type { Boundary } from '../isolation/boundary.ts';
import type { GetCounters } from './branches/branch-recorder.ts';
import { type CommonJs, createCommonJsLoader } from './common-js.ts';
import { EsModules } from './es-modules.ts';
import type {
  FindTracingChannel,
  AddOnLoader,
  OnEvaluated,
  PackageLoads,
  TypeScriptRules,
} from './loader-interfaces.ts';
import { moduleError, UnsupportedSyntaxError } from './module-error.ts';
import { addModuleExports } from './module-exports.ts';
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
import { isTypeScriptLoader } from './typescript/loaders.ts';
import { isTypeScript } from './typescript/source-files.ts';
import { adviseLoader, stripTypes } from './typescript/strip-types.ts';
import type { Transpiled } from './typescript/transpiler.ts';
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
  /** Receives the features that the loader lacks. */
  readonly boundary: Boundary;
  /** If true, TypeScript is not compiled, but follows the rules of `node app.ts`. */
  readonly stripsTypes?: boolean | undefined;
  /** Called before the code of a file runs. */
  readonly onLoad?: () => void;
  readonly onEvaluated?: OnEvaluated;
  readonly findTracingChannel?: FindTracingChannel;
  /** Called if no `node_modules` has a package. It may throw a more accurate error. */
  readonly onMissingPackage?: (name: string) => void;
  /** Returns the counters for branches, if the current run records them. */
  readonly findCoverage?: () => GetCounters | null;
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
  readonly #paths: ProjectPaths;
  readonly #boundary: Boundary;
  readonly #typescript: TypeScriptRules;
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
    this.#paths = environment.paths ?? ProjectPaths.UNCHANGED;
    this.#boundary = environment.boundary;
    this.#typescript = { isCompiled: environment.stripsTypes !== true };
    this.#resolver = new Resolver(
      this.#files,
      this.#typescript,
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
      paths: this.#paths,
      typescript: this.#typescript,
      reject: (feature: string, advice: string) => this.#boundary.reject(feature, advice),
      files: this.#files,
      resolver: this.#resolver,
      readGlobals: ({ globals }: SourceUnit) => globals.map((name) => this.#readGlobal(name)),
      packages: environment.packages,
      onEvaluated: environment.onEvaluated,
      findTracingChannel: environment.findTracingChannel,
      registerSetter: (path: string): RegisterFile => {
        environment.onLoad?.();
        return (set, variables = []) => {
          if (set !== null) this.#setters.push({ path, set });
          else if (this.#packages?.has(path) === true) this.#packages.track(variables);
        };
      },
    };
    this.#commonJs = createCommonJsLoader({
      ...shared,
      esModules: {
        createHelpers: (path, unit) => this.#esModules.createHelpers(path, unit),
        require: (path, unit) => this.#esModules.require(path, unit),
      },
      globalPaths: environment.globalPaths ?? [],
      addOns: environment.addOns ?? NO_ADD_ONS,
      builtin: (name) => (name === 'module' ? this.#commonJs.Module : environment.builtin(name)),
      getFormat: (path) => this.#getFormat(path),
      compile: (path, text, format) => this.#compile(path, text, format),
    });
    this.#esModules = new EsModules({
      ...shared,
      commonJs: this.#commonJs,
      getUnit: (path) => this.#getUnit(path),
      getCode: (path) => this.#toJavaScript(path, this.#files.read(path)).code,
      compileModule: (path, code) =>
        this.#refuseUnsupported(() =>
          this.#compiler.compile({ path, code, getMap: null }, code, 'module'),
        ),
    });
    addModuleExports(this.#commonJs.Module, {
      boundary: this.#boundary,
      typescript: this.#typescript,
      syncBuiltins: () => {
        this.#esModules.syncBuiltins();
      },
      findPackageJson: (specifier, base) => this.#findPackageJson(specifier, base),
      hasSourceMap: (file) => {
        const path = this.#toPath(file);
        return (
          this.#files.kind(path) === 'file' && this.#files.read(path).includes('sourceMappingURL=')
        );
      },
    });
  }

  /** The value of `require.main`: the entry module, if it is CommonJS. */
  get main(): unknown {
    return this.#commonJs.main;
  }

  /**
   * Loads the entry as `node entry.js` would. Returns its exports, or a promise for them if it uses
   * top-level await. `isMain` is its `import.meta.main`.
   */
  start(entry: string, isMain = true): unknown {
    const path = this.#entryPath(resolve(entry));
    if (isMain) this.#esModules.mainUrl = pathToFileURL(path).href;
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
    if (path.endsWith('.wasm')) return true;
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

  /** Adds advice to an uncaught error of the loader. One that is caught keeps Node's message. */
  explainCrash(error: Error): void {
    if (!this.#typescript.isCompiled) adviseLoader(error);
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

  /** Loads a module of `--require`, as if from the file `from`. */
  preload(specifier: string, from: string): void {
    this.#commonJs.preload(specifier, from);
  }

  /** Calls `import(specifier)` as if from the file `from`. */
  import(specifier: string, from: string): Promise<unknown> {
    return this.#esModules.import(specifier, from);
  }

  /**
   * Compiles the code of a worker with `eval: true`, which may be TypeScript. Returns its
   * JavaScript, and a function that runs it if it is an ES module.
   */
  compileEval(path: string, text: string): { code: string; start: (() => unknown) | null } {
    const compile = (code: string): ReturnType<ModuleGraph['compileEval']> => {
      const unit = this.#compile(path, code, 'detect');
      return {
        code,
        start: unit.format === 'module' ? () => this.#esModules.start(path, unit) : null,
      };
    };
    try {
      return compile(text);
    } catch (error) {
      if ((error as Error).name !== 'SyntaxError') throw error;
      return compile(AmbientGuard.runUnguarded(() => stripTypes(path, text)));
    }
  }

  #readGlobal(name: string): unknown {
    return this.#assignedGlobals.has(name)
      ? this.#assignedGlobals.get(name)
      : this.#initialGlobals[name];
  }

  #entryPath(path: string): string {
    const sources = this.#typescript.isCompiled ? ['.ts', '.mts', '.cts', '.tsx'] : [];
    const extensions = ['.js', '.json', '.node', ...sources];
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

  /** Converts a path or a file URL of the process to a real path. */
  #toPath(name: string): string {
    const real = this.#paths.toHost(name);
    return real.startsWith('file:') ? fileURLToPath(real) : real;
  }

  #findPackageJson(specifier: string, base: string): string | undefined {
    try {
      const from = this.#toPath(base.startsWith('/') ? base : new URL(base).href);
      const name = specifier.startsWith('/') ? `file://${specifier}` : specifier;
      const folder = this.#resolver.findPackageFolder(this.#paths.toHost(name), from);
      return folder === null ? undefined : this.#paths.fromHost(join(folder, 'package.json'));
    } catch (error) {
      throw this.#paths.toSimulatedError(error);
    }
  }

  #getUnit(path: string): SourceUnit {
    return this.#compile(path, this.#files.read(path), this.#getFormat(path));
  }

  #getFormat(path: string): SourceFormat {
    return getSourceFormat(path, () => this.#resolver.packages.findScope(dirname(path)));
  }

  #toJavaScript(path: string, text: string): Transpiled | { code: string; getMap: null } {
    const { isCompiled } = this.#typescript;
    if (!isTypeScript(path) || (!isCompiled && path.endsWith('x')))
      return { code: text, getMap: null };
    if (isCompiled) return this.#files.typescript.transpile(path, text);
    return { code: AmbientGuard.runUnguarded(() => stripTypes(path, text)), getMap: null };
  }

  #refuseUnsupported(compile: () => SourceUnit): SourceUnit {
    try {
      return compile();
    } catch (error) {
      if (!(error instanceof UnsupportedSyntaxError)) throw error;
      return this.#boundary.reject(error.feature, error.message);
    }
  }

  #compile(path: string, text: string, format: SourceFormat): SourceUnit {
    // A program may register a loader itself, as with `require('ts-node').register()`.
    this.#typescript.isCompiled ||= isTypeScriptLoader(path);
    const getCounters = this.#findCoverage?.() ?? null;
    const unit = this.#refuseUnsupported(() => {
      const source = { path, ...this.#toJavaScript(path, text) };
      return this.#compiler.compile(source, text, format, getCounters !== null);
    });
    const { branches } = unit;
    if (getCounters === null || branches === undefined) return unit;
    return { ...unit, bind: (...values) => unit.bind(getCounters(branches), ...values) };
  }
}
