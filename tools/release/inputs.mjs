// The inputs of the steps. A stored result is valid until one of its inputs changes.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** The files that the build or the running package reads. */
export const PRODUCT = [
  'bin',
  'claims',
  'examples',
  'package-lock.json',
  'package.json',
  'scenarios',
  'src',
  'templates',
  'tools/build',
  'tools/build.mjs',
  'tools/syntax-tree.mjs',
  'tsconfig.json',
];

/** The product without the parts that only a browser runs. */
export const SIMULATOR = [...PRODUCT, ':!claims', ':!src/page'];

/** Lists the tracked and the new files that git's `pathspecs` select. */
export function listFiles(root, pathspecs) {
  const args = ['ls-files', '--cached', '--others', '--exclude-standard', '-z', '--', ...pathspecs];
  return execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: Infinity })
    .split('\0')
    .filter((file) => statSync(join(root, file), { throwIfNoEntry: false })?.isFile())
    .sort();
}

/**
 * Returns a function that computes the key of a step from the release of Node.js, its `settings`,
 * and its `inputs`: lists of pathspecs, in which an exclusion applies only to its own list.
 * `files` are further inputs by their exact paths, which need not exist.
 */
export function createStepHasher(root) {
  const hashes = new Map();
  const hashFiles = (pathspecs) => {
    const name = pathspecs.join(' ');
    if (hashes.has(name)) return hashes.get(name);
    const files = listFiles(root, pathspecs);
    if (files.length === 0) throw new Error(`no file matches ${name}: update tools/release`);
    const hash = createHash('sha256');
    for (const file of files) hash.update(`\0${file}\0`).update(readFileSync(join(root, file)));
    return hashes.set(name, hash.digest('hex')).get(name);
  };
  const readOptional = (file) =>
    existsSync(join(root, file)) ? readFileSync(join(root, file), 'utf8') : null;
  return ({ inputs, files = [], settings }) =>
    createHash('sha256')
      .update(JSON.stringify([process.version, settings, inputs.map(hashFiles)]))
      .update(JSON.stringify(files.map(readOptional)))
      .digest('hex')
      .slice(0, 12);
}
