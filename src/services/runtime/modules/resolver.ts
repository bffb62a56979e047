// The import-meta-resolve package is not used because it reads the real file system, and this
// resolver must read `ModuleFiles`.
import { builtinModules } from 'node:module';
import { dirname, isAbsolute, join, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

import { moduleError, getPackageName } from './module-error.ts';
import type { ModuleFiles } from './module-files.ts';
import { Packages, type PackageJson } from './package-json.ts';
import { resolveExports, resolveImports } from './package-targets.ts';
import {
  findSourceFile,
  getPackageRoot,
  isInstalled,
  isTypeScript,
  listPackageFolders,
} from './typescript/source-files.ts';

const CONDITIONS = ['node', 'module-sync', 'node-addons'];

/**
 * Extensions that TypeScript files may omit from a specifier, in addition to those that Node.js
 * tries.
 */
const TYPESCRIPT_EXTENSIONS = ['.ts', '.tsx', '.mts', '.cts'];
const RELATIVE = /^\.{1,2}(?:[\\/]|$)/;

const builtins = new Set(builtinModules);

/** Returns the name of a built-in module without `node:`, or null if the specifier is not one. */
export function builtinName(specifier: string): string | null {
  if (specifier.startsWith('node:')) return specifier.slice(5);
  return builtins.has(specifier) ? specifier : null;
}

/** Resolves specifiers to files, by the rules of `require` or `import`. */
export class Resolver {
  readonly packages: Packages;
  readonly #files: ModuleFiles;
  readonly #importConditions: ReadonlySet<string>;
  readonly #requireConditions: ReadonlySet<string>;
  /** Separates the cached results of processes with different conditions. */
  readonly #cacheKey: string;
  readonly #onMissingPackage: ((name: string) => void) | undefined;

  /** @param conditions Further export conditions, as given to `node --conditions`. */
  constructor(
    files: ModuleFiles,
    conditions: readonly string[] = [],
    onMissingPackage?: (name: string) => void,
  ) {
    this.#onMissingPackage = onMissingPackage;
    this.#importConditions = new Set(['import', ...CONDITIONS, ...conditions]);
    this.#requireConditions = new Set(['require', ...CONDITIONS, ...conditions]);
    this.#cacheKey = [files.typescript.configPath, ...conditions].join();
    this.#files = files;
    this.packages = new Packages(files);
  }

  /**
   * Resolves an `import` in the file `from` to a file URL or `node:name`. A query string is
   * preserved, because it creates a separate module instance.
   */
  import(specifier: string, from: string): string {
    const builtin = builtinName(specifier);
    if (builtin !== null) return `node:${builtin}`;
    if (specifier.startsWith('data:')) return specifier;
    if (!RELATIVE.test(specifier) && !specifier.startsWith('/') && !specifier.startsWith('file:')) {
      if (/^[a-z][a-z\d+.-]+:/i.test(specifier))
        throw moduleError(
          'ERR_UNSUPPORTED_ESM_URL_SCHEME',
          `Only URLs with a scheme in: file, data, and node are supported by the default ESM loader. Received protocol '${specifier.slice(0, specifier.indexOf(':') + 1)}'`,
        );
      const path = this.#resolveAliasOr(specifier, from, () =>
        this.#resolveBare(specifier, from, this.#importConditions, (entry) =>
          this.#resolveDirectory(
            entry,
            this.#addSourceExtensions(entry, ['.js', '.json', '.node']),
          ),
        ),
      );
      if (path === null) throw this.#notFound(specifier, from, 'package');
      return builtinName(path) === null
        ? this.#resolveUrl(path, '', from)
        : `node:${builtinName(path) ?? ''}`;
    }
    const url = new URL(specifier, pathToFileURL(from));
    if (/%2f|%5c/i.test(url.pathname))
      throw moduleError(
        'ERR_INVALID_MODULE_SPECIFIER',
        `Invalid module "${url.pathname}" must not include encoded "/" or "\\" characters imported from ${from}`,
        TypeError,
      );
    return this.#resolveUrl(fileURLToPath(url), url.search + url.hash, from);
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
      isTypeScript(from),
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
    const suffixes = this.#files.typescript.appliesTo(from)
      ? [...extensions, ...TYPESCRIPT_EXTENSIONS]
      : extensions;
    if (RELATIVE.test(specifier) || isAbsolute(specifier)) {
      const path = resolve(dirname(from), specifier);
      const found = this.#fileOrFolder(path, suffixes, /(?:^|[\\/])\.{0,2}$/.test(specifier));
      return found === null ? this.#findTypeScriptSource(path, from) : this.#files.realPath(found);
    }
    const findEntry = (entry: string): string | null =>
      this.#fileOrFolder(entry, this.#addSourceExtensions(entry, extensions), false) ??
      this.#findTypeScriptSource(entry, from);
    const found = this.#resolveAliasOr(specifier, from, () =>
      this.#resolveBare(specifier, from, this.#requireConditions, findEntry, lookIn),
    );
    if (found === null || builtinName(found) !== null) return found;
    if (this.#files.kind(found) === 'file') return this.#files.realPath(found);
    const sourcePath = this.#findTypeScriptSource(found, found);
    if (sourcePath !== null) return sourcePath;
    const hint = isInstalled(this.#followLink(found))
      ? ''
      : `\n${this.#files.typescript.getNotFoundHint(found, from)}`;
    throw moduleError('MODULE_NOT_FOUND', `Cannot find module '${found}'${hint}`, Error, {
      path: found,
    });
  }

  /**
   * As in TypeScript, an alias wins over a package of the same name. An alias that leads into
   * `node_modules` does not, because it would bypass the package's "exports".
   */
  #resolveAliasOr(
    specifier: string,
    from: string,
    resolvePackage: () => string | null,
  ): string | null {
    const { typescript } = this.#files;
    const alias = typescript.resolveAlias(specifier, from);
    if (alias !== null && !isInstalled(alias)) return alias;
    const path = resolvePackage() ?? typescript.resolveInheritedAlias(specifier, from);
    if (path === null) this.#onMissingPackage?.(getPackageName(specifier));
    return path;
  }

  /** Replaces the link to a package in a path with its target. The rest need not exist. */
  #followLink(path: string): string {
    const root = getPackageRoot(path);
    if (root === null || this.#files.kind(root) !== 'folder') return path;
    return this.#files.realPath(root) + path.slice(root.length);
  }

  /** A linked workspace package may consist of TypeScript files only. */
  #addSourceExtensions(path: string, extensions: readonly string[]): readonly string[] {
    return isInstalled(this.#followLink(path))
      ? extensions
      : [...extensions, ...TYPESCRIPT_EXTENSIONS];
  }

  /** Returns the `node_modules` directories to search from this directory, nearest first. */
  packageFolders(from: string): string[] {
    return listPackageFolders(resolve(from));
  }

  /**
   * Resolves a bare specifier through "imports", a self-reference or `node_modules`. `entry` finds
   * the file in a package without "exports".
   */
  #resolveBare(
    specifier: string,
    from: string,
    conditions: ReadonlySet<string>,
    entry: (path: string) => string | null,
    lookIn: readonly string[] = this.packageFolders(dirname(from)),
  ): string | null {
    const scope = this.packages.findScope(dirname(from));
    if (specifier.startsWith('#')) {
      const target = resolveImports(scope, specifier, conditions, from);
      if ('path' in target) return target.path;
      if (builtinName(target.specifier) !== null) return target.specifier;
      return this.#resolveBare(
        target.specifier,
        join(scope?.folder ?? '/', 'package.json'),
        conditions,
        entry,
      );
    }
    const name = getPackageName(specifier);
    const subpath = `.${specifier.slice(name.length)}`;
    if (scope?.name === name && scope.exports !== undefined && scope.exports !== null)
      return resolveExports(scope, subpath, conditions, from);
    for (const folder of lookIn) {
      if (this.#files.kind(folder) !== 'folder') continue;
      const location = join(folder, name);
      const found: PackageJson | null =
        this.#files.kind(location) === 'folder' ? this.packages.in(location) : null;
      if (found?.exports !== undefined && found.exports !== null)
        return resolveExports(found, subpath, conditions, from);
      if (conditions === this.#importConditions && subpath !== '.') {
        // `import` does not try extensions.
        if (this.#files.kind(location) === 'folder') return join(folder, specifier);
        continue;
      }
      const path = entry(join(folder, specifier));
      if (path !== null) return path;
    }
    return null;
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
    if (isInstalled(this.#followLink(path)) || isInstalled(this.#followLink(from))) return null;
    const sourcePath = path.replace(/\.([cm]?)js(x?)$/, '.$1ts$2');
    const candidates = sourcePath === path ? [] : [sourcePath, sourcePath.replace(/\.ts$/, '.tsx')];
    const found = candidates.find((candidate) => this.#files.kind(candidate) === 'file');
    return found === undefined ? null : this.#files.realPath(found);
  }

  #resolveUrl(path: string, query: string, from: string): string {
    let found: string | null = this.#files.kind(path) === 'file' ? path : null;
    if (found === null && isTypeScript(from))
      found =
        this.#findTypeScriptSource(path, from) ??
        (isInstalled(from)
          ? null
          : this.#fileOrFolder(path, ['.js', '.json', ...TYPESCRIPT_EXTENSIONS], false));
    found ??= this.#findTypeScriptSource(path, path);
    if (found === null && this.#files.typescript.appliesTo(from))
      found = findSourceFile(this.#files, path);
    if (found !== null) return pathToFileURL(this.#files.realPath(found)).href + query;
    if (this.#files.kind(path) === 'folder')
      throw moduleError(
        'ERR_UNSUPPORTED_DIR_IMPORT',
        `Directory import '${path}' is not supported resolving ES modules imported from ${from}. Name the file, such as '${join(path, 'index.js')}'.`,
        Error,
        { url: pathToFileURL(path).href },
      );
    throw this.#notFound(path, from, 'module');
  }

  #notFound(name: string, from: string, text: 'module' | 'package'): Error {
    const shown = text === 'package' ? getPackageName(name) : name;
    return moduleError(
      'ERR_MODULE_NOT_FOUND',
      `Cannot find ${text} '${shown}' imported from ${from}\n${this.#files.typescript.getNotFoundHint(name, from)}`,
      Error,
      text === 'module' ? { url: pathToFileURL(name).href } : {},
    );
  }
}
