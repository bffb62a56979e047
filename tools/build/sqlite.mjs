// Copies the SQLite binary into dist. Its package is not a devDependency, because it declares
// Node.js 22 for JavaScript that splitbrain does not use, so `npm ci` would fail on Node.js 20.
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { installPackages } from './npm.mjs';

const PACKAGE = '@sqlite.org/sqlite-wasm';

/** Returns the path of the original, for the licence notices. */
export function copySqlite(root) {
  const folder = join(root, 'tools/build/sqlite');
  const installed = join(folder, 'node_modules', PACKAGE);
  const read = (at) => JSON.parse(readFileSync(join(at, 'package.json'), 'utf8'));
  if (!existsSync(installed) || read(installed).version !== read(folder).dependencies[PACKAGE])
    installPackages(folder, '--engine-strict=false');
  const binary = join(installed, 'dist/sqlite3.wasm');
  copyFileSync(binary, join(root, 'dist/sqlite3.wasm'));
  return binary;
}
