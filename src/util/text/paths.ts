/**
 * Loads `node:path` on demand, because the HTML report bundles callers of this file and runs in a
 * browser.
 */
export function nodePath(): typeof import('node:path') {
  return process.getBuiltinModule('node:path');
}

/** Whether `file` is below `directory`. */
export function isInside(directory: string, file: string): boolean {
  const paths = nodePath();
  const path = paths.relative(directory, file);
  return path !== '' && path.split(paths.sep)[0] !== '..' && !paths.isAbsolute(path);
}

/**
 * The absolute path with the symbolic links among its directories resolved, as in `process.cwd()`.
 * The file need not exist.
 */
export function realPath(file: string): string {
  const paths = nodePath();
  const absolute = paths.resolve(file);
  if (isInside(process.cwd(), absolute)) return absolute;
  const { existsSync, realpathSync } = process.getBuiltinModule('node:fs');
  const directory = paths.dirname(absolute);
  if (directory === absolute) return absolute;
  const real = existsSync(directory) ? realpathSync(directory) : realPath(directory);
  return paths.join(real, paths.basename(absolute));
}

/**
 * On Windows, turns `C:\a` into `/a` if C: is the current drive, and into `/C:/a` otherwise. Any
 * other text stays as it is.
 */
export function toPosixPath(path: string): string {
  if (!/^(?:[a-z]:[\\/]|\\)/i.test(path) || nodePath().sep === '/') return path;
  const drive = nodePath().resolve('/');
  const isOnDrive = path.toLowerCase().startsWith(drive.toLowerCase());
  return (isOnDrive ? path.slice(drive.length) : path).replaceAll('\\', '/').replace(/^\/?/, '/');
}

/** The inverse of {@link toPosixPath}, for an absolute path. */
export function fromPosixPath(path: string): string {
  const paths = nodePath();
  if (paths.sep === '/') return path;
  if (/^\/[a-z]:/i.test(path)) return paths.normalize(path.slice(1));
  return path.startsWith('//') ? paths.normalize(path) : paths.join(paths.resolve('/'), path);
}
