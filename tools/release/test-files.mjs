// Selects the files of the gate that the release check repeats.
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

import { listFiles, ROOT } from './command.mjs';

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
function usesSeeds(file) {
  const sources = readWithHelpers(file);
  return (
    sources.has('test/support/seeds.ts') ||
    [...sources.values()].some((text) => FAST_CHECK_IMPORT.test(text))
  );
}

export const listSeededFiles = () =>
  listFiles(['test/*.test.ts', ':!*.release.test.ts']).filter(usesSeeds);

/** Lists the files whose results depend on the Node.js release. */
export const listNodeDependentFiles = () =>
  listFiles([
    'test/services/node-internals/*.test.ts',
    'test/services/runtime/*.test.ts',
    'test/runners/node-release.long.test.ts',
    'test/packages/packages.long.test.ts',
    // These are slow, and test nothing that differs between releases.
    ':!test/services/runtime/watchdog.long.test.ts',
    ':!test/services/runtime/memory.long.test.ts',
    ':!test/services/runtime/process-pool.long.test.ts',
  ]);
