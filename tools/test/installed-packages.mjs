import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

const DEPENDENCY_FIELDS = ['dependencies', 'devDependencies', 'optionalDependencies'];

/** Whether `node_modules` has exactly the locked packages, so that `npm ci` would change nothing. */
export function isInstalled(folder) {
  // npm writes this list at the end of an installation.
  const list = 'node_modules/.package-lock.json';
  if (!existsSync(join(folder, list))) return false;
  const read = (file) => JSON.parse(readFileSync(join(folder, file), 'utf8'));
  const manifest = read('package.json');
  const { '': root, ...locked } = read('package-lock.json').packages;
  const installed = read(list).packages;
  const isLocked = ([path, { version, integrity }]) =>
    path in locked &&
    locked[path].version === version &&
    locked[path].integrity === integrity &&
    existsSync(join(folder, path));
  return (
    DEPENDENCY_FIELDS.every((field) =>
      isDeepStrictEqual(manifest[field] ?? {}, root[field] ?? {}),
    ) &&
    Object.entries(installed).every(isLocked) &&
    Object.entries(locked).every(([path, { optional }]) => optional || path in installed)
  );
}
