/** Loaded on demand: the report's page bundles callers of this file, and a browser has no paths. */
export function nodePath(): typeof import('node:path') {
  return process.getBuiltinModule('node:path');
}

/** Whether `file` is below `directory`. */
export function isInside(directory: string, file: string): boolean {
  const { isAbsolute, relative, sep } = nodePath();
  const path = relative(directory, file);
  return path !== '' && path.split(sep)[0] !== '..' && !isAbsolute(path);
}

/** The absolute path with the symbolic links among its directories resolved, as in `process.cwd()`. The file need not exist. */
export function realPath(file: string): string {
  const { basename, dirname, join, resolve } = nodePath();
  const absolute = resolve(file);
  if (isInside(process.cwd(), absolute)) return absolute;
  const { existsSync, realpathSync } = process.getBuiltinModule('node:fs');
  const directory = dirname(absolute);
  if (directory === absolute) return absolute;
  const real = existsSync(directory) ? realpathSync(directory) : realPath(directory);
  return join(real, basename(absolute));
}
