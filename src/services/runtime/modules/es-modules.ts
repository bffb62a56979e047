import { extname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

import { getOrCreate } from '../../../util/index.ts';
import { findCommonJsExports, type ScriptReader } from './common-js-names.ts';
import { Evaluator } from './evaluate.ts';
import { createImportMeta } from './import-meta.ts';
import type {
  FindTracingChannel,
  CommonJsSide,
  EsModuleSide,
  OnEvaluated,
  PackageLoads,
  Reject,
  TypeScriptRules,
} from './loader-interfaces.ts';
import { moduleError, pointAtImport } from './module-error.ts';
import {
  checkAttributes,
  getModuleFormat,
  type ModuleFormat,
  readDataUrl,
  readImportOptions,
} from './module-formats.ts';
import { type ModuleRecord, ValueRecord } from './module-record.ts';
import { refuseIfHostImports } from './refuse-import.ts';
import type { Resolver } from './resolver.ts';
import { type BodyFunction, SourceRecord } from './source-record.ts';
import type { RegisterFile, SourceUnit } from './source-unit.ts';
import type { ModuleRequest } from './syntax/es-module.ts';
import { isTypeScript } from './typescript/source-files.ts';
import { hasWasmHeader, WasmModule } from './wasm-module.ts';
import type { ProjectPaths } from '../paths/project-paths.ts';

export interface EsModuleDeps extends ScriptReader {
  readonly paths: ProjectPaths;
  readonly resolver: Resolver;
  readonly typescript: TypeScriptRules;
  readonly reject: Reject;
  readonly readGlobals: (unit: SourceUnit) => unknown[];
  readonly registerSetter: (path: string) => RegisterFile;
  readonly packages: PackageLoads | undefined;
  readonly onEvaluated: OnEvaluated | undefined;
  readonly findTracingChannel: FindTracingChannel | undefined;
  readonly commonJs: CommonJsSide;
  /** Compiles an ES module whose code is not the text of a file. */
  readonly compileModule: (name: string, code: string) => SourceUnit;
}

/** The modules that one import adds to the graph. */
interface Linking {
  readonly keys: string[];
  readonly units: Map<SourceRecord, SourceUnit>;
}

/** The ES module loader of one process. */
export class EsModules implements EsModuleSide {
  /** The URL of the module whose `import.meta.main` is true. */
  mainUrl: string | undefined;
  readonly #deps: EsModuleDeps;
  readonly #records = new Map<string, ModuleRecord>();
  readonly #wasm = new Map<string, WasmModule>();
  readonly #evaluator: Evaluator;

  constructor(deps: EsModuleDeps) {
    this.#deps = deps;
    this.#evaluator = new Evaluator(deps.packages, deps.onEvaluated);
  }

  /**
   * Implements `import()` and `import.source()`. It never evaluates a module synchronously.
   * @param from A path, or a `data:` URL.
   */
  async import(name: unknown, from: string, options?: unknown, isSource = false): Promise<unknown> {
    const request = { specifier: String(name), attributes: readImportOptions(options), isSource };
    await Promise.resolve();
    let record: ModuleRecord;
    try {
      record = this.#link((linking) => this.#load(request, from, linking, false));
    } catch (error) {
      throw this.#deps.paths.toSimulatedError(error);
    }
    if (isSource) return record.namespace['default'];
    await Promise.resolve(); // See `SourceRecord.instantiate`.
    const waiting = this.#evaluator.evaluate(record);
    if (waiting !== null) await waiting;
    return record.namespace;
  }

  /**
   * Runs the entry module and returns its namespace, or a promise for it if the graph uses
   * top-level await.
   * @param unit The module, if it has no file.
   */
  start(path: string, unit?: SourceUnit): unknown {
    const url = pathToFileURL(path).href;
    const record = this.#link((linking) =>
      unit === undefined
        ? this.#findOrCreate(url, this.#getFormat(url), linking)
        : this.#addSource(url, unit, linking),
    );
    if (hasAsyncGraph(record))
      return Promise.resolve()
        .then(() => this.#evaluator.evaluate(record))
        .then(() => record.namespace);
    void this.#evaluator.evaluate(record);
    return record.namespace;
  }

  require(path: string, unit: SourceUnit): unknown {
    const url = pathToFileURL(path).href;
    const record = this.#link(
      (linking) => this.#records.get(url) ?? this.#addSource(url, unit, linking),
    );
    if (record instanceof SourceRecord && record.status === 'evaluating')
      throw moduleError(
        'ERR_REQUIRE_CYCLE_MODULE',
        `Cannot require() ES Module ${path} in a cycle. It is still being loaded by a module that led here.`,
      );
    if (hasAsyncGraph(record))
      throw moduleError(
        'ERR_REQUIRE_ASYNC_MODULE',
        `require() cannot be used on an ES module with top-level await. Use import() instead: ${path}`,
      );
    void this.#evaluator.evaluate(record);
    const { namespace } = record;
    if (Object.hasOwn(namespace, 'module.exports')) return namespace['module.exports'];
    if (!Object.hasOwn(namespace, 'default') || Object.hasOwn(namespace, '__esModule'))
      return namespace;
    return addEsModuleFlag(namespace);
  }

  createHelpers(path: string, { syntax }: SourceUnit, url?: string): unknown[] {
    const importCall = (name: unknown, options?: unknown): Promise<unknown> => {
      const channel = this.#deps.findTracingChannel?.('module.import');
      if (channel === undefined) return this.import(name, path, options);
      const parentURL = this.#deps.paths.toSimulatedText(url ?? pathToFileURL(path).href);
      return channel.tracePromise(() => this.import(name, path, options), { parentURL, url: name });
    };
    importCall.source = (name: unknown, options?: unknown): Promise<unknown> =>
      this.import(name, path, options, true);
    if (syntax?.usesImportMeta !== true) return [importCall];
    return [importCall, this.#createImportMeta(url ?? pathToFileURL(path).href)];
  }

  /** Implements `module.syncBuiltinESMExports()`. */
  syncBuiltins(): void {
    for (const record of this.#records.values())
      if (record instanceof ValueRecord && record.url.startsWith('node:')) record.refresh();
  }

  /** Evicts all modules except built-in ones and those of installed packages. */
  unloadUserModules(isPackage: (path: string) => boolean): void {
    this.mainUrl = undefined;
    this.#wasm.clear();
    for (const [key, record] of this.#records) {
      const { url } = record;
      const isDone =
        !(record instanceof SourceRecord) || (record.status === 'evaluated' && !record.error);
      const isRetained =
        url.startsWith('node:') || (url.startsWith('file:') && isPackage(fileURLToPath(url)));
      if (!isDone || !isRetained) this.#records.delete(key);
    }
  }

  /** Links the modules that `load` adds, without evaluating anything. */
  #link(load: (linking: Linking) => ModuleRecord): ModuleRecord {
    const linking: Linking = { keys: [], units: new Map() };
    try {
      const record = load(linking);
      for (const [each, unit] of linking.units) each.instantiate(this.#bindBody(each, unit));
      for (const each of linking.units.keys()) this.#checkImports(each);
      for (const { syntax, requested } of linking.units.keys())
        for (const { request, name } of syntax.imports) requested[request]!.addToView(name);
      return record;
    } catch (error) {
      // Discard the partial graph, so that the next import starts from scratch.
      for (const key of linking.keys) this.#records.delete(key);
      throw error;
    }
  }

  /** Resolves and reads a module and its transitive imports. */
  #load(request: ModuleRequest, from: string, linking: Linking, isStatic: boolean): ModuleRecord {
    const { specifier, attributes } = request;
    let url: string;
    let format: ModuleFormat;
    try {
      url = this.#resolve(specifier, from);
      format = this.#getFormat(url);
      // Compilers load JSON without an attribute.
      const isImplied = format === 'json' && this.#isCompiled(from);
      const type = attributes['type'] ?? (isImplied ? 'json' : undefined);
      // Node.js finds a loaded module by its type alone.
      const isLoaded = this.#records.has(url) && (format === 'json') === (type === 'json');
      const others = isLoaded ? {} : attributes;
      checkAttributes(url, format, { ...others, ...(type !== undefined && { type }) });
    } catch (error) {
      const hostRequest = { specifier: this.#toHost(specifier), attributes };
      refuseIfHostImports(error, hostRequest, from, this.#deps.reject);
      // An invalid tsconfig.json has a place of its own.
      if (!isStatic || error instanceof SyntaxError) throw error;
      throw this.#pointAt(error, from, specifier);
    }
    if (!request.isSource) return this.#findOrCreate(url, format, linking);
    if (format !== 'wasm') {
      const message = `Source phase import object is not defined for module '${url}'`;
      throw moduleError('ERR_SOURCE_PHASE_NOT_DEFINED', message, SyntaxError);
    }
    return createDefaultRecord(url, this.#compileWasm(url).compiled);
  }

  #getFormat(url: string): ModuleFormat {
    const format = getModuleFormat(url, this.#deps.typescript.isCompiled);
    if (format !== 'script' || !url.startsWith('file:')) return format;
    const path = fileURLToPath(url);
    return extname(path) === '' && hasWasmHeader(this.#deps.files.read(path)) ? 'wasm' : format;
  }

  #findOrCreate(url: string, format: ModuleFormat, linking: Linking): ModuleRecord {
    const known = this.#records.get(url);
    if (known !== undefined) return known;
    if (format === 'builtin') return this.#add(this.#builtin(url), linking);
    if (format === 'json') return this.#add(this.#json(url), linking);
    const { compileModule, getUnit } = this.#deps;
    const name = toName(url);
    if (format === 'addon') return this.#add(this.#commonJs(url, name), linking);
    if (format === 'wasm')
      return this.#addSource(url, compileModule(name, this.#compileWasm(url).facade), linking);
    const unit = name === url ? compileModule(name, this.#readText(name)) : getUnit(name);
    return unit.format === 'module'
      ? this.#addSource(url, unit, linking)
      : this.#add(this.#commonJs(url, name), linking);
  }

  #add<T extends ModuleRecord>(record: T, { keys }: Linking): T {
    this.#records.set(record.url, record);
    keys.push(record.url);
    return record;
  }

  #addSource(url: string, unit: SourceUnit, linking: Linking): SourceRecord {
    const record = this.#add(new SourceRecord(url, unit.syntax!), linking);
    const from = toName(url);
    linking.units.set(record, unit);
    record.requested = record.syntax.requests.map((each) => this.#load(each, from, linking, true));
    return record;
  }

  #toHost(specifier: string): string {
    return this.#deps.paths.toHost(/^\/(?!\/)/.test(specifier) ? `file://${specifier}` : specifier);
  }

  #resolve(specifier: string, from: string): string {
    // In a `data:` module, an absolute path has no base either.
    const isInvalid = from.startsWith('data:') && specifier.startsWith('/');
    return this.#deps.resolver.import(isInvalid ? specifier : this.#toHost(specifier), from);
  }

  #isCompiled(name: string): boolean {
    return this.#deps.typescript.isCompiled && isTypeScript(name);
  }

  #readText(name: string): string {
    return name.startsWith('data:')
      ? new TextDecoder().decode(readDataUrl(name))
      : this.#deps.files.read(name);
  }

  #pointAt(error: unknown, from: string, specifier: string): unknown {
    const { files } = this.#deps;
    if (from.startsWith('data:') || files.kind(from) !== 'file') return error;
    return pointAtImport(error, from, files.read(from), specifier);
  }

  #bindBody(record: SourceRecord, unit: SourceUnit): BodyFunction {
    const { readGlobals, registerSetter } = this.#deps;
    const name = toName(record.url);
    const wasm = this.#wasm.get(record.url);
    const helpers =
      wasm === undefined
        ? this.createHelpers(name, unit, record.url)
        : [null, { instantiate: (...all: object[]) => wasm.instantiate(record.namespace, all) }];
    return unit.bind(...readGlobals(unit), registerSetter(name), ...helpers) as BodyFunction;
  }

  #createImportMeta(url: string): object {
    const { paths, reject } = this.#deps;
    const show = (real: string): string => (real.startsWith('file:') ? paths.fromHost(real) : real);
    const resolve = (specifier: string): string => {
      try {
        return show(this.#resolve(specifier, toName(url)));
      } catch (error) {
        throw paths.toSimulatedError(error);
      }
    };
    return createImportMeta({ url: show(url), isMain: url === this.mainUrl, resolve, reject });
  }

  #compileWasm(url: string): WasmModule {
    return getOrCreate(this.#wasm, url, () => {
      const name = toName(url);
      return new WasmModule(
        name === url ? readDataUrl(url) : this.#deps.files.readBytes(name),
        name,
      );
    });
  }

  #builtin(url: string): ValueRecord {
    const exports = this.#deps.commonJs.builtin(url.slice('node:'.length)) as Record<
      string,
      unknown
    >;
    const names = new Set([...Object.keys(exports), 'default']);
    return new ValueRecord(url, names, () => {
      const values: Record<string, unknown> = Object.create(null) as Record<string, unknown>;
      values['default'] = exports;
      // Some exports are lazy getters, such as `http.WebSocket`, which loads all of `fetch`. Keep
      // them lazy.
      for (const name of names)
        if (name === 'default') continue;
        else if (Object.getOwnPropertyDescriptor(exports, name)?.get === undefined)
          values[name] = exports[name];
        else Object.defineProperty(values, name, { get: () => exports[name] });
      return values;
    });
  }

  #json(url: string): ValueRecord {
    const name = toName(url);
    // `require` shares the value, unless a query or a fragment asks for another instance.
    if (name !== url && !/[?#]/.test(url))
      return createDefaultRecord(url, this.#deps.commonJs.load(name).exports);
    try {
      return createDefaultRecord(url, JSON.parse(this.#readText(name)));
    } catch (error) {
      (error as Error).message = `${name}: ${(error as Error).message}`;
      throw error;
    }
  }

  #commonJs(url: string, path: string): ValueRecord {
    const { commonJs } = this.#deps;
    const names = findCommonJsExports(path, this.#deps, (specifier, from) =>
      commonJs.resolve(specifier, from),
    );
    names.add('default');
    names.add('module.exports');
    return new ValueRecord(url, names, () => {
      const exports = commonJs.load(path).exports as Record<string, unknown> | null | undefined;
      const values: Record<string, unknown> = { default: exports, 'module.exports': exports };
      for (const name of names)
        if (!(name in values) && exports != null && Object.hasOwn(exports, name)) {
          try {
            values[name] = exports[name];
          } catch {
            // Node.js ignores a getter that throws.
          }
        }
      return Object.setPrototypeOf(values, null) as typeof values;
    });
  }

  #checkImports({ syntax, requested, url }: SourceRecord): void {
    const check = (request: number, name: string): void => {
      const binding = name === '*' || requested[request]!.resolve(name);
      if (binding !== null && binding !== 'ambiguous') return;
      const { specifier } = syntax.requests[request]!;
      const problem =
        binding === null
          ? `does not provide an export named '${name}'`
          : `contains conflicting star exports for name '${name}'`;
      const error = new SyntaxError(`The requested module '${specifier}' ${problem}`);
      throw this.#pointAt(error, toName(url), specifier);
    };
    // A compiled file may re-export a type, which the file alone cannot tell from a value.
    const mayBeType = (request: number, name: string): boolean =>
      this.#isCompiled(url) &&
      syntax.forwarded.some((each) => each.request === request && each.imported === name);
    for (const { request, name } of syntax.imports)
      if (!mayBeType(request, name)) check(request, name);
    for (const { request, imported } of syntax.forwarded)
      if (!mayBeType(request, imported)) check(request, imported);
  }
}

/** Returns the path of a file. Any other module is named by its URL. */
function toName(url: string): string {
  return url.startsWith('file:') ? fileURLToPath(url) : url;
}

/** Creates a module whose only export exists before anything is evaluated. */
function createDefaultRecord(url: string, value: unknown): ValueRecord {
  const record = new ValueRecord(url, new Set(['default']), () => ({ default: value }));
  record.run();
  return record;
}

/** Returns true if the module or any of its imports uses top-level await. */
function hasAsyncGraph(record: ModuleRecord, seen = new Set<ModuleRecord>()): boolean {
  if (!(record instanceof SourceRecord) || seen.has(record)) return false;
  seen.add(record);
  return (
    record.syntax.hasTopLevelAwait || record.requested.some((other) => hasAsyncGraph(other, seen))
  );
}

/**
 * Adds `__esModule` to a required ES module that has a default export, because transpiled code
 * checks for it.
 */
function addEsModuleFlag(namespace: object): object {
  const marked = Object.create(null) as object;
  const names = [...Object.keys(namespace), '__esModule'].sort((a, b) => (a < b ? -1 : 1));
  for (const name of names) {
    const binding = Object.getOwnPropertyDescriptor(namespace, name) ?? { get: () => true };
    Object.defineProperty(marked, name, { ...binding, enumerable: true });
  }
  Object.defineProperty(marked, Symbol.toStringTag, { value: 'Module' });
  return Object.preventExtensions(marked);
}
