// Sorts the test files into tiers. See "Tests" in CONTRIBUTING.md.
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

import { ROOT } from './command.mjs';
import { listFiles } from './inputs.mjs';

const RELATIVE_IMPORT = /\b(?:from |import[ (])'(\.[^']+\.[cm]?[jt]s)'/g;
const FAST_CHECK_IMPORT = /^import .* from '(?:fast-check|@fast-check\/vitest)';$/m;

/** Returns the text of a file and of all that it imports from `test`, by path. */
export function readWithHelpers(file, sources = new Map()) {
  // A test may contain the text of a program, whose imports name no file here.
  if (sources.has(file) || !existsSync(join(ROOT, file))) return sources;
  sources.set(file, readFileSync(join(ROOT, file), 'utf8'));
  for (const [, specifier] of sources.get(file).matchAll(RELATIVE_IMPORT)) {
    const helper = posix.join(file, '..', specifier);
    if (helper.startsWith('test/')) readWithHelpers(helper, sources);
  }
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

export const listReleaseFiles = () => listFiles(ROOT, ['test/*.release.test.ts']);

/** Lists the files that only the soak runs, and those of the gate that it gives new seeds. */
export function listSoakFiles() {
  return listFiles(ROOT, ['test/*.test.ts', 'test/*.browser.ts', ':!*.release.test.ts']).filter(
    (file) => /\.soak\.(?:test|browser)\.ts$/.test(file) || usesSeeds(file),
  );
}
