import { basename, dirname, join } from 'node:path';

import { ContentCache } from './content-cache.ts';
import { moduleError } from './module-error.ts';
import type { ModuleFiles } from './module-files.ts';

/** The fields of a `package.json` that module resolution uses. */
export interface PackageJson {
  /** The directory that contains the file. */
  readonly folder: string;
  readonly name: string | undefined;
  readonly main: string | undefined;
  readonly type: 'module' | 'commonjs' | undefined;
  readonly exports: unknown;
  readonly imports: unknown;
}

const parsed = new ContentCache<PackageJson>();

/** Finds and caches the `package.json` files for one process. */
export class Packages {
  readonly #files: ModuleFiles;
  readonly #scopes = new Map<string, PackageJson | null>();

  constructor(files: ModuleFiles) {
    this.#files = files;
  }

  /** Returns the `package.json` in a directory, or null. */
  in(folder: string): PackageJson | null {
    const path = join(folder, 'package.json');
    if (this.#files.kind(path) !== 'file') return null;
    const text = this.#files.read(path);
    return parsed.get(path, text, () => parse(path, text));
  }

  /**
   * Returns the nearest `package.json` at or above a directory, without crossing a `node_modules`
   * boundary.
   */
  findScope(folder: string): PackageJson | null {
    const known = this.#scopes.get(folder);
    if (known !== undefined) return known;
    const parent = dirname(folder);
    const found =
      basename(folder) === 'node_modules'
        ? null
        : (this.in(folder) ?? (parent === folder ? null : this.findScope(parent)));
    this.#scopes.set(folder, found);
    return found;
  }
}

function parse(path: string, text: string): PackageJson {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (error) {
    throw moduleError(
      'ERR_INVALID_PACKAGE_CONFIG',
      `Invalid package config ${path}. ${(error as Error).message}`,
    );
  }
  const object = (typeof data === 'object' && data !== null ? data : {}) as Record<string, unknown>;
  const getString = (key: string): string | undefined =>
    typeof object[key] === 'string' ? object[key] : undefined;
  const type = getString('type');
  return {
    folder: dirname(path),
    name: getString('name'),
    main: getString('main'),
    type: type === 'module' || type === 'commonjs' ? type : undefined,
    exports: object['exports'],
    imports: object['imports'],
  };
}
