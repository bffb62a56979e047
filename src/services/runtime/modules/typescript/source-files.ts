import { readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { TextDecoder } from 'node:util';

import { decodeLeniently, listAncestors } from '../../../../util/index.ts';

/** Read access to a project's files. All paths are absolute. */
export interface SourceFiles {
  /** Returns the type of the entry, following symlinks, or null if it does not exist. */
  kind(path: string): 'file' | 'folder' | null;
  /** Reads a file as text, without its byte-order mark. Throws the same errors as `readFileSync`. */
  read(path: string): string;
  realPath(path: string): string;
}

/**
 * Returns true for paths under `node_modules`, where only Node's resolution rules apply and not
 * TypeScript's.
 */
export const isInstalled = (path: string): boolean =>
  path.includes(`${sep}node_modules${sep}`) || path.endsWith(`${sep}node_modules`);
export const isTypeScript = (path: string): boolean => /\.[cm]?tsx?$/.test(path);
export const isDeclarationFile = (path: string): boolean => /\.d\.[cm]?ts$/.test(path);

/** Returns the package that contains a path, such as `/app/node_modules/@scope/name`, or null. */
export function getPackageRoot(path: string): string | null {
  return /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(path)?.[0] ?? null;
}

/** The real disk, without a cache. */
export const DISK: SourceFiles = {
  kind(path) {
    try {
      const stat = statSync(path, { throwIfNoEntry: false });
      return stat === undefined ? null : stat.isDirectory() ? 'folder' : 'file';
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOTDIR') return null;
      throw error;
    }
  },
  read(path) {
    const bytes = readFileSync(path);
    // Unlike Node.js, TypeScript accepts UTF-16.
    const isForTypeScript = isTypeScript(path) || /tsconfig[^\\/]*\.json$/.test(path);
    return isForTypeScript ? decodeLeniently(bytes) : new TextDecoder().decode(bytes);
  },
  realPath: (path) => realpathSync(path),
};

/** Returns the `node_modules` directories to search from a directory, nearest first. */
export function listPackageFolders(from: string): string[] {
  return listAncestors(from)
    .filter((folder) => basename(folder) !== 'node_modules')
    .map((folder) => join(folder, 'node_modules'));
}

/** Returns the directory of an installed package, or null. */
export function findPackage(files: SourceFiles, name: string, from: string): string | null {
  const folders = listPackageFolders(from).map((folder) => join(folder, name));
  return folders.find((folder) => files.kind(folder) === 'folder') ?? null;
}

/** Finds the file that TypeScript means by a path with the output's extension, or with none. */
export function findSourceFile(files: SourceFiles, path: string): string | null {
  const suffixes = ['.ts', '.tsx', '.mts', '.cts', '.js', '.mjs', '.cjs'];
  const source = path.replace(/\.([cm]?)js(x?)$/, '.$1ts$2');
  const candidates = [
    path,
    ...(source === path ? [] : [source, `${source}x`]),
    ...suffixes.map((suffix) => path + suffix),
    ...suffixes.map((suffix) => join(path, `index${suffix}`)),
  ];
  return candidates.find((file) => !isDeclarationFile(file) && files.kind(file) === 'file') ?? null;
}
