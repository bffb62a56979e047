// Builds dist/ from src/: the JavaScript bundles, the type declarations and the report pages.
// `--no-types` skips the declarations. Parts that are up to date are not built again.
import { execFile, fork } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

import { installPackages } from './build/npm.mjs';
import { findCurrentBuild, hashInputs, recordBuild } from './build/stamp.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..');
const dist = join(root, 'dist');

/**
 * `npm ci` prepares a checkout, which runs without declarations. npm prepares a git dependency with
 * `npm install`, and runs no later script that could add them.
 */
const needsTypes = !process.argv.includes('--no-types') && process.env.npm_command !== 'ci';

/** Caches the output of `list` by file hash, for `src/cli/search/scenario-index.ts`. */
async function indexScenarios() {
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [join(root, 'bin', 'splitbrain.js'), 'list', '--json'],
    { cwd: dist, maxBuffer: Infinity },
  );
  const index = {};
  for (const { file, ...described } of JSON.parse(stdout).scenarios) {
    const content = readFileSync(resolve(dist, file));
    index[createHash('sha256').update(content).digest('hex')] = described;
  }
  writeFileSync(join(dist, 'scenarios.json'), JSON.stringify(index));
}

async function buildAssets() {
  const child = fork(join(root, 'tools/build/assets.mjs'), [root]);
  // If the other half of the build fails, this process must not keep writing to dist/.
  process.on('exit', () => child.kill());
  let moduleIds;
  child.on('message', (message) => (moduleIds = message));
  const [code] = await once(child, 'close');
  if (code !== 0)
    throw new Error('the pages or the SQLite binary are missing: see the error above');
  return moduleIds;
}

async function buildCode() {
  const { buildCommonJs, buildEsModules } = await import('./build/code.mjs');
  const moduleIds = await buildEsModules(root);
  const [, commonJsIds] = await Promise.all([indexScenarios(), buildCommonJs(root)]);
  return [...moduleIds, ...commonJsIds];
}

async function buildWithoutTypes() {
  const { collectNotices } = await import('./build/licences.mjs');
  rmSync(dist, { recursive: true, force: true });
  const moduleIds = await Promise.all([buildAssets(), buildCode()]);
  writeFileSync(join(dist, 'LICENCES.txt'), `${collectNotices(moduleIds.flat())}\n`);
}

if (existsSync(join(root, 'src'))) {
  // `npm pack` can run in a fresh clone.
  if (!existsSync(join(root, 'node_modules', 'typescript'))) installPackages(root);
  const inputs = hashInputs(root);
  const current = findCurrentBuild(root, inputs);
  if (current === null) {
    await buildWithoutTypes();
    recordBuild(root, inputs, false);
  }
  if (!current?.hasTypes && needsTypes) {
    const { buildDeclarations } = await import('./build/declarations.mjs');
    await buildDeclarations(root);
    recordBuild(root, inputs, true);
  }
}
