// Copies the SQLite binary into dist. Its package is not a devDependency, because it declares
// Node.js 22 for JavaScript that splitbrain does not use, so `npm ci` would fail on Node.js 20.
import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const PACKAGE = '@sqlite.org/sqlite-wasm';

/** Returns the path of the original, for the licence notices. */
export function copySqlite(root) {
  const folder = join(root, 'tools/build/sqlite');
  const installed = join(folder, 'node_modules', PACKAGE);
  const read = (at) => JSON.parse(readFileSync(join(at, 'package.json'), 'utf8'));
  if (!existsSync(installed) || read(installed).version !== read(folder).dependencies[PACKAGE])
    install(folder);
  const binary = join(installed, 'dist/sqlite3.wasm');
  copyFileSync(binary, join(root, 'dist/sqlite3.wasm'));
  return binary;
}

function install(folder) {
  const npm = process.platform === 'win32' ? 'npm.cmd' : 'npm';
  const quiet = ['--no-audit', '--no-fund', '--loglevel=error', '--prefer-offline'];
  // `npm pack --dry-run` and `npm install --global` pass their flags on through the environment.
  const local = ['--prefix', folder, '--dry-run=false', '--global=false'];
  const args = ['ci', '--ignore-scripts', '--engine-strict=false', ...local, ...quiet];
  if (spawnSync(npm, args, { cwd: folder, stdio: ['ignore', 2, 2] }).status !== 0)
    throw new Error(`${PACKAGE} could not be installed: check the network, then try again`);
}
