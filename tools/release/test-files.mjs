// Sorts the test files into tiers. See "Tests" in CONTRIBUTING.md.
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

import { ROOT } from './command.mjs';
import { listFiles } from './inputs.mjs';
import { SOAK_VARIANTS } from './soak-variants.mjs';

const RELATIVE_IMPORT = /\b(?:from |import[ (])'(\.[^']+\.[cm]?[jt]s)'/g;
const FAST_CHECK_IMPORT = / from '(?:fast-check|@fast-check\/vitest)';/;

const parsed = new Map();

/** Returns null for a missing file: a test may contain a program, whose imports name no file here. */
function parseFile(file) {
  if (!existsSync(join(ROOT, file))) return null;
  const text = readFileSync(join(ROOT, file), 'utf8');
  const imports = [...text.matchAll(RELATIVE_IMPORT)].map(([, path]) =>
    posix.join(file, '..', path),
  );
  return { text, helpers: imports.filter((helper) => helper.startsWith('test/')) };
}

/** Returns the text of a file and of all that it imports from `test`, by path. */
export function readWithHelpers(file, sources = new Map()) {
  if (!parsed.has(file)) parsed.set(file, parseFile(file));
  if (sources.has(file) || parsed.get(file) === null) return sources;
  const { text, helpers } = parsed.get(file);
  sources.set(file, text);
  for (const helper of helpers) readWithHelpers(helper, sources);
  return sources;
}

/** Whether a file generates its cases, so that another seed gives it other ones. */
export function usesSeeds(file) {
  const sources = readWithHelpers(file);
  return (
    sources.has('test/support/seeds.ts') ||
    [...sources.values()].some((text) => FAST_CHECK_IMPORT.test(text))
  );
}

/** Lists the files that the gate runs after the quick tests. */
export const listLongFiles = () =>
  listFiles(ROOT, ['test/*.long.test.ts', 'test/*.browser.ts', ':!*.soak.browser.ts']);

/** Lists the files whose results depend on the Node.js release. */
export const listNodeDependentFiles = () =>
  listFiles(ROOT, [
    'test/services/node-internals/*.test.ts',
    'test/services/runtime/*.test.ts',
    'test/runners/node-release.long.test.ts',
    'test/packages/packages.long.test.ts',
    // These are slow, and test nothing that differs between releases.
    ':!test/services/runtime/watchdog.long.test.ts',
    ':!test/services/runtime/memory.long.test.ts',
    ':!test/services/runtime/process-pool.long.test.ts',
  ]);

export const listReleaseFiles = () => listFiles(ROOT, ['test/*.release.test.ts']);

/** Lists the files that only the soak runs, and those of the gate that have variants or take new seeds. */
export function listSoakFiles() {
  return listFiles(ROOT, ['test/*.test.ts', 'test/*.browser.ts', ':!*.release.test.ts']).filter(
    (file) =>
      /\.soak\.(?:test|browser)\.ts$/.test(file) || SOAK_VARIANTS.has(file) || usesSeeds(file),
  );
}
