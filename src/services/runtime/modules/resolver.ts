// Not import-meta-resolve: it reads the real file system, and this resolver reads `ModuleFiles`.
import { builtinModules } from 'node:module';
import { basename, dirname, isAbsolute, join, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

import { adviceFor, moduleError, packageNameOf } from './module-error.ts';
import type { ModuleFiles } from './module-files.ts';
import { Packages, type PackageJson } from './package-json.ts';
import { exportsTarget, importsTarget } from './package-targets.ts';

const REQUIRE_CONDITIONS: ReadonlySet<string> = new Set([
  'require',
  'node',
  'module-sync',
  'node-addons',
]);
const IMPORT_CONDITIONS: ReadonlySet<string> = new Set([
  'import',
  'node',
  'module-sync',
  'node-addons',
]);

const TYPED = /\.[cm]?tsx?$/;
/** What `./queue` may mean in TypeScript, besides what Node would take. */
const TYPED_ENDINGS = ['.ts', '.tsx', '.mts', '.cts'];
const RELATIVE = /^\.{1,2}(?:[\\/]|$)/;

const builtins = new Set(builtinModules);

/** The name, without `node:`, if a specifier means one of Node's own modules. */
export function builtinName(specifier: string): string | null {
  if (specifier.startsWith('node:')) return specifier.slice(5);
  return builtins.has(specifier) ? specifier : null;
}

/** TypeScript is the project's own language: below `node_modules` Node's rules alone hold. */
export const isInstalled = (path: string): boolean =>
  path.includes(`${sep}node_modules${sep}`) || path.endsWith(`${sep}node_modules`);
export const isTyped = (path: string): boolean => TYPED.test(path);

/** Finds the file that a specifier means: by the rules of `require`, and by those of `import`. */
export class Resolver {
  readonly packages: Packages;
  readonly #files: ModuleFiles;

  constructor(files: ModuleFiles) {
    this.#files = files;
    this.packages = new Packages(files);
  }

  /**
   * `import`: the URL of a file, or `node:name`. `from` is the path of the file that asks.
   * A query stays: it makes a module of its own.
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
      const path = this.#bare(specifier, from, IMPORT_CONDITIONS, (entry) =>
        this.#mainOf(entry, ['.js', '.json', '.node']),
      );
      if (path === null) throw this.#notFound(specifier, from, 'package');
      return builtinName(path) === null
        ? this.#urlOf(path, '', from)
        : `node:${builtinName(path) ?? ''}`;
    }
    const url = new URL(specifier, pathToFileURL(from));
    if (/%2f|%5c/i.test(url.pathname))
      throw moduleError(
        'ERR_INVALID_MODULE_SPECIFIER',
        `Invalid module "${url.pathname}" must not include encoded "/" or "\\" characters imported from ${from}`,
        TypeError,
      );
    return this.#urlOf(fileURLToPath(url), url.search + url.hash, from);
  }

  /** `require`: a path, or the name of a built-in. `lookIn`: the folders `node_modules` of this place. */
  require(
    specifier: string,
    from: string,
    lookIn: readonly string[],
    extensions: readonly string[],
  ): string | null {
    const { found } = this.#files;
    const place = [dirname(from), isTyped(from), specifier, ...lookIn, ...extensions].join('\0');
    const known = found?.get(place);
    if (known !== undefined) return known;
    const path = this.#required(specifier, from, lookIn, extensions);
    found?.set(place, path);
    return path;
  }

  #required(
    specifier: string,
    from: string,
    lookIn: readonly string[],
    extensions: readonly string[],
  ): string | null {
    const endings =
      isTyped(from) && !isInstalled(from) ? [...extensions, ...TYPED_ENDINGS] : extensions;
    if (RELATIVE.test(specifier) || isAbsolute(specifier)) {
      const path = resolve(dirname(from), specifier);
      const found = this.#fileOrFolder(path, endings, /(?:^|[\\/])\.{0,2}$/.test(specifier));
      return found === null ? this.#typedTwin(path, from) : this.#files.realPath(found);
    }
    const found = this.#bare(
      specifier,
      from,
      REQUIRE_CONDITIONS,
      (entry) => this.#fileOrFolder(entry, extensions, false),
      lookIn,
    );
    if (found === null || builtinName(found) !== null) return found;
    if (this.#files.kind(found) === 'file') return this.#files.realPath(found);
    const twin = this.#typedTwin(found, found);
    if (twin !== null) return twin;
    throw moduleError('MODULE_NOT_FOUND', `Cannot find module '${found}'`, Error, { path: found });
  }

  /** The folders in which a file's packages may lie, the nearest first. */
  packageFolders(from: string): string[] {
    const folders: string[] = [];
    for (let folder = resolve(from); ; folder = dirname(folder)) {
      if (basename(folder) !== 'node_modules') folders.push(join(folder, 'node_modules'));
      if (dirname(folder) === folder) return folders;
    }
  }

  /** A package's file by "imports", its own name, or its place; `entry` finds the file of a package without "exports". */
  #bare(
    specifier: string,
    from: string,
    conditions: ReadonlySet<string>,
    entry: (path: string) => string | null,
    lookIn: readonly string[] = this.packageFolders(dirname(from)),
  ): string | null {
    const own = this.packages.around(dirname(from));
    if (specifier.startsWith('#')) {
      const target = importsTarget(own, specifier, conditions, from);
      if ('path' in target) return target.path;
      if (builtinName(target.specifier) !== null) return target.specifier;
      return this.#bare(
        target.specifier,
        join(own?.folder ?? '/', 'package.json'),
        conditions,
        entry,
      );
    }
    const name = packageNameOf(specifier);
    const subpath = `.${specifier.slice(name.length)}`;
    if (own?.name === name && own.exports !== undefined && own.exports !== null)
      return exportsTarget(own, subpath, conditions, from);
    for (const folder of lookIn) {
      if (this.#files.kind(folder) !== 'folder') continue;
      const place = join(folder, name);
      const found: PackageJson | null =
        this.#files.kind(place) === 'folder' ? this.packages.in(place) : null;
      if (found?.exports !== undefined && found.exports !== null)
        return exportsTarget(found, subpath, conditions, from);
      if (conditions === IMPORT_CONDITIONS && subpath !== '.') {
        // `import` takes a file's name as it is.
        if (this.#files.kind(place) === 'folder') return join(folder, specifier);
        continue;
      }
      const path = entry(join(folder, specifier));
      if (path !== null) return path;
    }
    return null;
  }

  #fileOrFolder(path: string, endings: readonly string[], folderOnly: boolean): string | null {
    const kind = this.#files.kind(path);
    if (!folderOnly) {
      if (kind === 'file') return path;
      const found = endings.find((ending) => this.#files.kind(path + ending) === 'file');
      if (found !== undefined) return path + found;
    }
    return kind === 'folder' ? this.#mainOf(path, endings) : null;
  }

  /** What a folder stands for: "main" of its `package.json`, or its index. */
  #mainOf(folder: string, endings: readonly string[]): string | null {
    const main = this.packages.in(folder)?.main;
    const index = endings.map((ending) => `${sep}index${ending}`);
    const candidates =
      main === undefined
        ? []
        : ['', ...endings, ...index].map((ending) => join(folder, main) + ending);
    candidates.push(...index.map((ending) => folder + ending));
    return candidates.find((path) => this.#files.kind(path) === 'file') ?? null;
  }

  /** `./queue.js` where only `./queue.ts` exists: TypeScript names the file that will be built. */
  #typedTwin(path: string, from: string): string | null {
    if (isInstalled(path) || isInstalled(from)) return null;
    const twin = path.replace(/\.([cm]?)js(x?)$/, '.$1ts$2');
    const candidates = twin === path ? [] : [twin, twin.replace(/\.ts$/, '.tsx')];
    const found = candidates.find((candidate) => this.#files.kind(candidate) === 'file');
    return found === undefined ? null : this.#files.realPath(found);
  }

  #urlOf(path: string, query: string, from: string): string {
    let found: string | null = this.#files.kind(path) === 'file' ? path : null;
    if (found === null && isTyped(from))
      found =
        this.#typedTwin(path, from) ??
        (isInstalled(from)
          ? null
          : this.#fileOrFolder(path, ['.js', '.json', ...TYPED_ENDINGS], false));
    found ??= isInstalled(path) ? null : this.#typedTwin(path, path);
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

  #notFound(name: string, from: string, what: 'module' | 'package'): Error {
    const shown = what === 'package' ? packageNameOf(name) : name;
    return moduleError(
      'ERR_MODULE_NOT_FOUND',
      `Cannot find ${what} '${shown}' imported from ${from}\n${adviceFor(name)}`,
      Error,
      what === 'module' ? { url: pathToFileURL(name).href } : {},
    );
  }
}
