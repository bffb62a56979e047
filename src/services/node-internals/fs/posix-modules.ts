// The parts of `path`, `url` and `fs` that would otherwise follow the host's platform or directory.

import { constants } from 'node:fs';
import { posix, win32 } from 'node:path';
import hostUrl, { fileURLToPath, pathToFileURL } from 'node:url';

interface UrlOptions {
  readonly windows?: boolean | undefined;
}

/** Windows lacks these flags, so a file that is opened with `O_SYNC` would not be durable. */
const LINUX_FLAGS = {
  O_DSYNC: 0x1000,
  O_DIRECTORY: 0x1_0000,
  O_NOFOLLOW: 0x2_0000,
  O_SYNC: 0x10_1000,
};

export const FILE_CONSTANTS: typeof constants =
  process.platform === 'win32' ? { ...constants, ...LINUX_FLAGS } : constants;

export function createPathModule(cwd: () => string): typeof posix {
  const resolve = (...parts: string[]): string => {
    const isAbsolute = parts.some((part) => typeof part !== 'string' || part.startsWith('/'));
    return isAbsolute ? posix.resolve(...parts) : posix.resolve(cwd(), ...parts);
  };
  const relative = (from: string, to: string): string => posix.relative(resolve(from), resolve(to));
  const path = { ...posix, resolve, relative };
  const resolveWindows = (...parts: string[]): string => win32.resolve(cwd(), ...parts);
  const toNamespacedPath = (name: string): string => {
    return win32.toNamespacedPath(
      typeof name === 'string' && name !== '' ? resolveWindows(name) : name,
    );
  };
  const windows = {
    ...win32,
    resolve: resolveWindows,
    toNamespacedPath,
    _makeLong: toNamespacedPath,
    relative: (from: string, to: string) =>
      win32.relative(resolveWindows(from), resolveWindows(to)),
  };
  const both = { posix: path, win32: windows };
  Object.assign(windows, both);
  return Object.assign(path, both);
}

export function fileUrlToPosixPath(url: string | URL, options?: UrlOptions): string {
  return fileURLToPath(url, { windows: options?.windows ?? false });
}

export function createUrlFunctions(cwd: () => string): Record<string, unknown> {
  return {
    fileURLToPath: fileUrlToPosixPath,
    fileURLToPathBuffer: (url: string | URL, options?: UrlOptions) =>
      hostUrl.fileURLToPathBuffer(url, { windows: options?.windows ?? false }),
    pathToFileURL: (path: string, options?: UrlOptions) => {
      const windows = options?.windows ?? false;
      const isRelative = !windows && typeof path === 'string' && !path.startsWith('/');
      return pathToFileURL(isRelative ? posix.join(cwd(), path) : path, { windows });
    },
  };
}
