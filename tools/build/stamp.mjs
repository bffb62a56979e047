// Records what dist/ was built from, so that a build with the same inputs can be skipped. The record
// also has a hash of dist/, so an edited, incomplete or replaced dist/ is built again.
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Everything that the build reads. npm lists the installed versions in the last file. */
const INPUTS = [
  'bin',
  'package.json',
  'scenarios',
  'src',
  'tools/build',
  'tools/build.mjs',
  'tools/syntax-tree.mjs',
  'tsconfig.json',
  'package-lock.json',
  'node_modules/.package-lock.json',
];

const STAMP = 'node_modules/.cache/splitbrain-build.json';

/** Hashes the names and contents of the files at `paths`. Times are not reliable enough. */
function hashFiles(root, paths) {
  const hash = createHash('sha256');
  const add = (path) => {
    const file = join(root, path);
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats?.isFile()) hash.update(`${path}\0${stats.size}\0`).update(readFileSync(file));
    else if (stats?.isDirectory())
      for (const name of readdirSync(file).sort())
        if (name !== 'node_modules') add(`${path}/${name}`);
  };
  paths.forEach(add);
  return hash.digest('hex');
}

export function hashInputs(root) {
  return hashFiles(root, INPUTS);
}

/** Returns `{ hasTypes }` if dist/ is the unchanged result of a build from `inputs`, or else null. */
export function findCurrentBuild(root, inputs) {
  let stamp;
  try {
    stamp = JSON.parse(readFileSync(join(root, STAMP), 'utf8'));
  } catch {
    return null;
  }
  const isCurrent = stamp.inputs === inputs && stamp.outputs === hashFiles(root, ['dist']);
  return isCurrent ? { hasTypes: stamp.hasTypes } : null;
}

/** `inputs` is the hash from before the build. If a file changed meanwhile, no hash will match. */
export function recordBuild(root, inputs, hasTypes) {
  const stamp = {
    inputs: inputs === hashInputs(root) ? inputs : null,
    outputs: hashFiles(root, ['dist']),
    hasTypes,
  };
  mkdirSync(dirname(join(root, STAMP)), { recursive: true });
  // A copy of node_modules may share this file through a hard link.
  rmSync(join(root, STAMP), { force: true });
  writeFileSync(join(root, STAMP), JSON.stringify(stamp));
}
