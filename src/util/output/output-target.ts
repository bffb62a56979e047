// Resolves a path to the file that a write would reach, however the path is spelled.

import { fstatSync, lstatSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, sep } from 'node:path';

const STANDARD_STREAM = /^\/(?:dev\/std(out|err)|(?:dev|proc\/self)\/fd\/([12]))$/;

/** Returns the descriptor that a name such as `/dev/stdout` stands for. */
export function findStandardStream(path: string): 1 | 2 | null {
  const [, name, number] = STANDARD_STREAM.exec(path) ?? [];
  if (name === undefined && number === undefined) return null;
  return name === 'out' || number === '1' ? 1 : 2;
}

/** Whether the path is a pipe, a terminal or a device such as `/dev/null`, which hold no data. */
export function isStream(path: string): boolean {
  if (findStandardStream(path) !== null) return true;
  try {
    const stats = statSync(path);
    return stats.isCharacterDevice() || stats.isFIFO();
  } catch {
    return false;
  }
}

/**
 * Follows every symbolic link, including one to a file that does not exist yet.
 * @throws an error from `node:fs`.
 */
export function resolveTarget(path: string): string {
  if (statSync(path, { throwIfNoEntry: false }) !== undefined) return realpathSync.native(path);
  const folder = dirname(path) === path ? path : resolveTarget(dirname(path));
  const file = join(folder, basename(path));
  if (lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return file;
  const link = readlinkSync(file);
  return resolveTarget(isAbsolute(link) ? link : `${folder}${sep}${link}`);
}

/** Whether two paths or descriptors reach one existing file. This also detects hard links. */
export function isSameFile(one: string | number, other: string | number): boolean {
  try {
    const [a, b] = [one, other].map((file) =>
      typeof file === 'number'
        ? fstatSync(file, { bigint: true })
        : statSync(file, { bigint: true }),
    );
    // Some network file systems report 0 for every file.
    return a!.ino !== 0n && a!.ino === b!.ino && a!.dev === b!.dev;
  } catch {
    return false;
  }
}
