// The import-meta-resolve package is not used because it reads the real file system, and this
// resolver must read `ModuleFiles`.
import { dirname, isAbsolute, join, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

import { hostModule } from './host-loader.ts';
import type { TypeScriptRules } from './loader-interfaces.ts';
import { moduleError, getPackageName } from './module-error.ts';
import type { ModuleFiles } from './module-files.ts';
import { Packages } from './package-json.ts';
import { resolveExports, resolveImports } from './package-targets.ts';
import {
  findSourceFile,
  getPackageRoot,
  isInstalled,
  isTypeScript,
  listPackageFolders,
} from './typescript/source-files.ts';
import { LOADER_ADVICE } from './typescript/strip-types.ts';

const CONDITIONS = ['node', 'module-sync', 'node-addons'];

/**
 * Extensions that TypeScript files may omit from a specifier, in addition to those that Node.js
 * tries.
 */
const TYPESCRIPT_EXTENSIONS = ['.ts', '.tsx', '.mts', '.cts'];
const NODE_EXTENSIONS = ['.js', '.json', '.node'];
const RELATIVE = /^\.{1,2}(?:[\\/]|$)/;
const INVALID_PACKAGE_NAME = /^\.|^@[^/]*$|[%\\]/;

const builtins = new Set(hostModule.builtinModules);

/** Returns the name of a built-in module without `node:`, or null if the specifier is not one. */
export function builtinName(specifier: string): string | null {
  if (specifier.startsWith('node:')) return specifier.slice(5);
  return builtins.has(specifier) ? specifier : null;
}

/** Resolves specifiers to files, by the rules of `require` or `import`. */
export class Resolver {
  readonly packages: Packages;
  readonly #files: ModuleFiles;
  readonly #rules: TypeScriptRules;
  readonly #importConditions: ReadonlySet<string>;
  readonly #requireConditions: ReadonlySet<string>;
  /** Separates the cached results of processes with different conditions. */
  readonly #cacheKey: string;
  readonly #onMissingPackage: ((name: string) => void) | undefined;

  /** @param conditions Further export conditions, as given to `node --conditions`. */
  constructor(
    files: ModuleFiles,
    rules: TypeScriptRules,
    conditions: readonly string[] = [],
    onMissingPackage?: (name: string) => void,
  ) {
    this.#onMissingPackage = onMissingPackage;
    this.#importConditions = new Set(['import', ...CONDITIONS, ...conditions]);
    this.#requireConditions = new Set(['require', ...CONDITIONS, ...conditions]);
    this.#cacheKey = [files.typescript.configPath, ...conditions].join();
    this.#files = files;
    this.#rules = rules;
    this.packages = new Packages(files);
  }

  /**
   * Resolves an `import` in `from`, a path or a `data:` URL, to a URL. A query string is preserved,
   * because it creates a separate module instance.
   */
  import(specifier: string, from: string): string {
    const builtin = builtinName(specifier);
    if (builtin !== null) return `node:${builtin}`;
    const isRelative = RELATIVE.test(specifier) || specifier.startsWith('/');
    const isData = from.startsWith('data:');
    const url =
      isRelative && !isData ? new URL(specifier, pathToFileURL(from)) : URL.parse(specifier);
    if (url !== null) return url.protocol === 'file:' ? this.#resolveUrl(url, from) : url.href;
    if (isData)
      throw moduleError(
        'ERR_UNSUPPORTED_RESOLVE_REQUEST',
        `Failed to resolve module specifier "${specifier}" from "${from}": Invalid relative URL or base scheme is not hierarchical.`,
        TypeError,
      );
    const found = this.#resolveAliasOr(specifier, from, () => this.#importBare(specifier, from));
    if (found === null) throw this.#notFound(specifier, from, 'package');
    if (typeof found === 'string') return this.#resolveUrl(pathToFileURL(found), from);
    return found.protocol === 'file:' ? this.#resolveUrl(found, from) : found.href;
  }

  /** Implements `module.findPackageJSON`, but returns the directory of the file. */
  findPackageFolder(specifier: string, from: string): string | null {
    if (/^[^./]/.test(specifier) && !URL.canParse(specifier)) {
      const folder = this.#findPackage(specifier, from);
      if (folder === null) throw this.#notFound(specifier, from, 'package');
      return folder;
    }
    let url: string;
    try {
      url = this.import(specifier, from);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ERR_UNSUPPORTED_DIR_IMPORT') throw error;
      ({ url } = error as { readonly url: string });
    }
    return this.packages.findScope(resolve(fileURLToPath(new URL('.', url))))?.folder ?? null;
  }

  /** Returns the fix for a specifier, or for the path that it led to, that names no file. */
  getNotFoundHint(name: string, from: string): string {
    const { typescript } = this.#files;
    if (this.#rules.isCompiled) return typescript.getNotFoundHint(name, from);
    const isPath = RELATIVE.test(name) || isAbsolute(name);
    const source = isPath
      ? findSourceFile(this.#files, resolve(dirname(from), name))
      : typescript.resolveAlias(name, from);
    return source !== null && (isTypeScript(source) || isTypeScript(from))
      ? LOADER_ADVICE
      : typescript.getNotFoundHint(name, from);
  }

  /**
   * Resolves a `require` to a path or a built-in name. `lookIn` lists the `node_modules`
   * directories to search.
   */
  require(
    specifier: string,
    from: string,
    lookIn: readonly string[],
    extensions: readonly string[],
  ): string | null {
    const { found } = this.#files;
    const location = [
      this.#cacheKey,
      dirname(from),
      this.#rules.isCompiled && `compiled ${isTypeScript(from)}`,
      specifier,
      ...lookIn,
      ...extensions,
    ].join('\0');
    const known = found?.get(location);
    if (known !== undefined) return known;
    const path = this.#resolveRequire(specifier, from, lookIn, extensions);
    found?.set(location, path);
    return path;
  }

  #resolveRequire(
    specifier: string,
    from: string,
    lookIn: readonly string[],
    extensions: readonly string[],
  ): string | null {
    const suffixes = this.#isCompiled(from)
      ? [...extensions, ...TYPESCRIPT_EXTENSIONS]
      : extensions;
    if (RELATIVE.test(specifier) || isAbsolute(specifier)) {
      const path = resolve(dirname(from), specifier);
      const found = this.#fileOrFolder(path, suffixes, /(?:^|[\\/])\.{0,2}$/.test(specifier));
      return found === null ? this.#findTypeScriptSource(path, from) : this.#files.realPath(found);
    }
    const found = this.#resolveAliasOr(specifier, from, () =>
      this.#requireBare(specifier, from, lookIn, extensions),
    );
    if (found === null || builtinName(found) !== null) return found;
    if (this.#files.kind(found) === 'file') return this.#files.realPath(found);
    const sourcePath = this.#findTypeScriptSource(found, found);
    if (sourcePath !== null) return sourcePath;
    const hint = isInstalled(this.#followLink(found))
      ? ''
      : `\n${this.getNotFoundHint(found, from)}`;
    throw moduleError('MODULE_NOT_FOUND', `Cannot find module '${found}'${hint}`, Error, {
      path: found,
    });
  }

  /**
   * As in TypeScript, an alias wins over a package of the same name. An alias that leads into
   * `node_modules` does not, because it would bypass the package's "exports".
   */
  #resolveAliasOr<T>(
    specifier: string,
    from: string,
    resolvePackage: () => T | null,
  ): T | string | null {
    const typescript = this.#rules.isCompiled ? this.#files.typescript : null;
    const alias = typescript?.resolveAlias(specifier, from) ?? null;
    if (alias !== null && !isInstalled(alias)) return alias;
    const found = resolvePackage() ?? typescript?.resolveInheritedAlias(specifier, from) ?? null;
    if (found === null) this.#onMissingPackage?.(getPackageName(specifier));
    return found;
  }

  /** Returns true if TypeScript's resolution rules apply to the imports of this file. */
  #isCompiled(file: string): boolean {
    return this.#rules.isCompiled && this.#files.typescript.appliesTo(file);
  }

  /** Replaces the link to a package in a path with its target. The rest need not exist. */
  #followLink(path: string): string {
    const root = getPackageRoot(path);
    if (root === null || this.#files.kind(root) !== 'folder') return path;
    return this.#files.realPath(root) + path.slice(root.length);
  }

  /** A linked workspace package may consist of TypeScript files only. */
  #addSourceExtensions(path: string, extensions: readonly string[]): readonly string[] {
    return !this.#rules.isCompiled || isInstalled(this.#followLink(path))
      ? extensions
      : [...extensions, ...TYPESCRIPT_EXTENSIONS];
  }

  /** Returns the `node_modules` directories to search from this directory, nearest first. */
  packageFolders(from: string): string[] {
    return listPackageFolders(resolve(from));
  }

  /** Resolves a bare specifier as `import` does. `require` does so too for a target of "imports". */
  #importBare(specifier: string, from: string, conditions = this.#importConditions): URL | null {
    if (specifier.startsWith('#')) {
      const scope = this.packages.findScope(dirname(from));
      const target = resolveImports(scope, specifier, conditions, from);
      if (typeof target !== 'string') return target;
      if (builtins.has(target)) return new URL(`node:${target}`);
      return this.#importBare(target, join(scope!.folder, 'package.json'), conditions);
    }
    const folder = this.#findPackage(specifier, from);
    if (folder === null) return null;
    const subpath = `.${specifier.slice(getPackageName(specifier).length)}`;
    const manifest = this.packages.in(folder);
    if (manifest?.exports != null) return resolveExports(manifest, subpath, conditions, from);
    if (subpath !== '.') {
      // Only `require` tries extensions, and compilers turn an import into one.
      const path = join(folder, subpath);
      const isLenient = this.#rules.isCompiled && conditions === this.#requireConditions;
      const found = isLenient ? this.#findEntry(path, from, NODE_EXTENSIONS) : null;
      return found === null ? new URL(subpath, pathToFileURL(folder + sep)) : pathToFileURL(found);
    }
    const main = this.#resolveDirectory(folder, this.#addSourceExtensions(folder, NODE_EXTENSIONS));
    return main === null ? null : pathToFileURL(main);
  }

  /** Returns the directory of the package that an `import` names, which may be its own. */
  #findPackage(specifier: string, from: string): string | null {
    const name = getPackageName(specifier);
    if (INVALID_PACKAGE_NAME.test(name))
      throw moduleError(
        'ERR_INVALID_MODULE_SPECIFIER',
        `Invalid module "${specifier}" is not a valid package name imported from ${from}`,
        TypeError,
      );
    const scope = this.packages.findScope(dirname(from));
    if (scope?.name === name && scope.exports != null) return scope.folder;
    const found = this.packageFolders(dirname(from)).find(
      (folder) =>
        this.#files.kind(folder) === 'folder' && this.#files.kind(join(folder, name)) === 'folder',
    );
    return found === undefined ? null : join(found, name);
  }

  /** Resolves a bare specifier through "imports", a self-reference or the folders in `lookIn`. */
  #requireBare(
    specifier: string,
    from: string,
    lookIn: readonly string[],
    extensions: readonly string[],
  ): string | null {
    const conditions = this.#requireConditions;
    const scope = this.packages.findScope(dirname(from));
    if (specifier.startsWith('#') && scope?.imports != null) {
      const url = this.#importBare(specifier, from, conditions);
      return url && (url.protocol === 'node:' ? url.href : toPath(url, from));
    }
    const name = getPackageName(specifier);
    const subpath = `.${specifier.slice(name.length)}`;
    if (scope?.name === name && scope.exports != null)
      return toPath(resolveExports(scope, subpath, conditions, from), from);
    for (const folder of lookIn) {
      if (this.#files.kind(folder) !== 'folder') continue;
      const location = join(folder, name);
      const manifest = this.#files.kind(location) === 'folder' ? this.packages.in(location) : null;
      if (manifest?.exports != null)
        return toPath(resolveExports(manifest, subpath, conditions, from), from);
      const path = this.#findEntry(join(folder, specifier), from, extensions);
      if (path !== null) return path;
    }
    return null;
  }

  /** Finds a file in a package without "exports". */
  #findEntry(path: string, from: string, extensions: readonly string[]): string | null {
    const suffixes = this.#addSourceExtensions(path, extensions);
    return (
      this.#fileOrFolder(path, suffixes, path.endsWith(sep)) ??
      this.#findTypeScriptSource(path, from)
    );
  }

  #fileOrFolder(path: string, suffixes: readonly string[], folderOnly: boolean): string | null {
    const kind = this.#files.kind(path);
    if (!folderOnly) {
      if (kind === 'file') return path;
      const found = suffixes.find((suffix) => this.#files.kind(path + suffix) === 'file');
      if (found !== undefined) return path + found;
    }
    return kind === 'folder' ? this.#resolveDirectory(path, suffixes) : null;
  }

  /** Resolves a directory to the "main" of its `package.json`, or to its index file. */
  #resolveDirectory(folder: string, suffixes: readonly string[]): string | null {
    const main = this.packages.in(folder)?.main;
    const index = suffixes.map((suffix) => `${sep}index${suffix}`);
    const candidates =
      main === undefined
        ? []
        : ['', ...suffixes, ...index].map((suffix) => join(folder, main) + suffix);
    candidates.push(...index.map((suffix) => folder + suffix));
    return candidates.find((path) => this.#files.kind(path) === 'file') ?? null;
  }

  /** Resolves `./queue.js` to `./queue.ts`, because TypeScript imports name the output file. */
  #findTypeScriptSource(path: string, from: string): string | null {
    if (!this.#rules.isCompiled) return null;
    if (isInstalled(this.#followLink(path)) || isInstalled(this.#followLink(from))) return null;
    const sourcePath = path.replace(/\.([cm]?)js(x?)$/, '.$1ts$2');
    const candidates = sourcePath === path ? [] : [sourcePath, sourcePath.replace(/\.ts$/, '.tsx')];
    const found = candidates.find((candidate) => this.#files.kind(candidate) === 'file');
    return found === undefined ? null : this.#files.realPath(found);
  }

  #resolveUrl(url: URL, from: string): string {
    const path = toPath(url, from);
    let found: string | null = this.#files.kind(path) === 'file' ? path : null;
    if (found === null && this.#rules.isCompiled && isTypeScript(from))
      found =
        this.#findTypeScriptSource(path, from) ??
        (isInstalled(from)
          ? null
          : this.#fileOrFolder(path, ['.js', '.json', ...TYPESCRIPT_EXTENSIONS], false));
    found ??= this.#findTypeScriptSource(path, path);
    if (found === null && this.#isCompiled(from)) found = findSourceFile(this.#files, path);
    if (found !== null)
      return pathToFileURL(this.#files.realPath(found)).href + url.search + url.hash;
    if (path.endsWith(sep) || this.#files.kind(path) === 'folder')
      throw moduleError(
        'ERR_UNSUPPORTED_DIR_IMPORT',
        `Directory import '${path}' is not supported resolving ES modules imported from ${from}. Name the file, such as '${join(path, 'index.js')}'.`,
        Error,
        { url: url.href },
      );
    throw Object.assign(this.#notFound(path, from, 'module'), { url: url.href });
  }

  #notFound(name: string, from: string, text: 'module' | 'package'): Error {
    const shown = text === 'package' ? getPackageName(name) : name;
    return moduleError(
      'ERR_MODULE_NOT_FOUND',
      `Cannot find ${text} '${shown}' imported from ${from}\n${this.getNotFoundHint(name, from)}`,
    );
  }
}

function toPath(url: URL, from: string): string {
  if (!/%2f|%5c/i.test(url.pathname)) return fileURLToPath(url);
  throw moduleError(
    'ERR_INVALID_MODULE_SPECIFIER',
    `Invalid module "${url.pathname}" must not include encoded "/" or "\\" characters imported from ${from}`,
    TypeError,
  );
}
