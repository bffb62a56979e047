// Finds the test files that do less work without SPLITBRAIN_TEST_FULL=1.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix, relative } from 'node:path';

import { ROOT } from './command.mjs';

const RELATIVE_IMPORT = /\b(?:from |import[ (])'(\.[^']+\.[cm]?[jt]s)'/g;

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

export const isSampled = (file) => readWithHelpers(file).has('test/support/full-run.ts');

function listTestFiles(config, env) {
  const args = [
    'node_modules/vitest/vitest.mjs',
    'list',
    '--config',
    config,
    '--filesOnly',
    '--json',
  ];
  const options = { cwd: ROOT, env: { ...process.env, ...env }, encoding: 'utf8' };
  return JSON.parse(execFileSync(process.execPath, args, options)).map(({ file }) =>
    relative(ROOT, file),
  );
}

/** Lists the files of a vitest config that sample their cases, or that the config itself samples. */
export function listSampledFiles(config) {
  const all = listTestFiles(config, { SPLITBRAIN_TEST_FULL: '1' });
  const always = isSampled(config)
    ? listTestFiles(config, {
        SPLITBRAIN_TEST_FULL: '',
        SPLITBRAIN_TEST_SEED: '1',
        SPLITBRAIN_TEST_EMPTY_SAMPLE: '1',
      })
    : all;
  return all.filter((file) => isSampled(file) || !always.includes(file)).sort();
}
