import { posix } from 'node:path';

import type { Inode } from '../../../sim/index.ts';
import { copyFile } from './copy-file.ts';
import { pathToString, type FilePath, type SystemCalls } from './system-calls.ts';

/** The options of `fs.cp` in the order in which Node.js passes them. */
export type CopyOptions = [
  force: boolean,
  dereference: boolean,
  errorOnExist: boolean,
  verbatimSymlinks: boolean,
  preserveTimestamps: boolean,
  mode?: number,
];

function copyError(code: string, message: string): Error {
  return Object.assign(new Error(message), { code });
}

/**
 * The parts of `fs.cp` and `fs.cpSync` that are native in Node.js. A process can be killed
 * between any two changes.
 */
export class TreeCopier {
  readonly #calls: SystemCalls;

  constructor(calls: SystemCalls) {
    this.#calls = calls;
  }

  /** Throws if `from` cannot be copied to `to`. Otherwise creates the parent folders of `to`. */
  checkPaths(from: FilePath, to: FilePath, dereference: boolean, isRecursive: boolean): void {
    const [fromText, toText] = [pathToString(from), pathToString(to)];
    const source = this.#calls.stat(dereference ? 'stat' : 'lstat', from);
    const target = this.#find(toText, dereference);
    const isFolder = source.kind === 'folder';
    if (target === source)
      throw copyError('ERR_FS_CP_EINVAL', `src and dest cannot be the same ${toText}`);
    if (target !== null && isFolder && target.kind !== 'folder')
      throw copyError(
        'ERR_FS_CP_DIR_TO_NON_DIR',
        `Cannot overwrite non-directory ${toText} with directory ${fromText}`,
      );
    if (!isFolder && target?.kind === 'folder')
      throw copyError(
        'ERR_FS_CP_NON_DIR_TO_DIR',
        `Cannot overwrite directory ${toText} with non-directory ${fromText}`,
      );
    if (isFolder && this.#resolve(toText).startsWith(`${this.#resolve(fromText)}/`))
      throw copyError(
        'ERR_FS_CP_EINVAL',
        `Cannot copy ${fromText}/ to a subdirectory of self ${toText}`,
      );
    if (isFolder && !isRecursive)
      throw copyError(
        'ERR_FS_EISDIR',
        `Recursive option not enabled, cannot copy a directory: ${fromText}/`,
      );
    this.#calls.makeFolders(posix.dirname(toText), 0o777);
  }

  replaceFile(from: FilePath, to: FilePath, mode: number, preserveTimestamps: boolean): void {
    if (this.#find(pathToString(to), false) !== null) this.#calls.removeFile(to);
    this.#writeFile(from, to, mode, preserveTimestamps);
  }

  #writeFile(from: FilePath, to: FilePath, mode: number, preserveTimestamps: boolean): void {
    const source = this.#calls.stat('stat', from);
    copyFile(this.#calls, from, to, mode);
    this.#calls.change('chmod', to, { mode: source.mode });
    if (preserveTimestamps) this.#copyTimes(source, to);
  }

  /** `cpSync` overwrites an existing file in place, whereas `cp` deletes it first. */
  copyFolder(from: FilePath, to: FilePath, isInPlace: boolean, ...options: CopyOptions): void {
    const [force, dereference, errorOnExist, verbatimSymlinks, preserveTimestamps, mode = 0] =
      options;
    const folder = this.#calls.stat('stat', from);
    const isNew = this.#find(pathToString(to), true) === null;
    this.#calls.makeFolders(to, 0o777);
    for (const [name, entry] of this.#calls.listDirectory(from)) {
      const [source, target] = [
        posix.join(pathToString(from), name),
        posix.join(pathToString(to), name),
      ];
      const { kind } = dereference ? this.#calls.stat('stat', source) : entry;
      if (kind === 'folder') this.copyFolder(source, target, isInPlace, ...options);
      else if (kind === 'link') this.#copyLink(source, target, verbatimSymlinks);
      else if (force && isInPlace) this.#writeFile(source, target, mode, preserveTimestamps);
      else if (force || this.#find(target, false) === null)
        this.replaceFile(source, target, mode, preserveTimestamps);
      else if (errorOnExist)
        throw copyError('ERR_FS_CP_EEXIST', `[cp]: EEXIST | ${target} already exists`);
    }
    if (isNew) this.#calls.change('chmod', to, { mode: folder.mode });
    if (preserveTimestamps) this.#copyTimes(folder, to);
  }

  #copyLink(from: string, to: string, isVerbatim: boolean): void {
    const target = this.#calls.readLink(from);
    if (this.#find(to, false)?.kind === 'link') this.#calls.removeFile(to);
    this.#calls.symlink(isVerbatim ? target : this.#resolve(posix.dirname(from), target), to);
  }

  #copyTimes({ times }: Inode, to: FilePath): void {
    this.#calls.setTimes('utime', to, times.accessedUs / 1e6, times.modifiedUs / 1e6);
  }

  #resolve(...paths: string[]): string {
    return posix.resolve(this.#calls.user.cwd(), ...paths);
  }

  #find(path: string, followsLink: boolean): Inode | null {
    return this.#calls.findOrNull(path, followsLink ? 'target' : 'link');
  }
}
