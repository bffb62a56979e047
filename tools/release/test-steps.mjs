// Runs test files as steps, and defines the tests of the release check.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, delimiter, dirname } from 'node:path';

import { installProgram, listOtherReleases } from '../test/node-binaries.mjs';
import { GO_ENV, PROGRAMS, runLogged, runScript } from './command.mjs';
import { PRODUCT, SIMULATOR } from './inputs.mjs';
import { listReleaseFiles, readWithHelpers } from './test-files.mjs';

const REPORTERS = [
  '--reporter=verbose',
  '--reporter=json',
  '--reporter=./test/support/ci-reporter.ts',
];

const TEST_FILES = [':!*.test.ts', ':!*.browser.ts', ':!*.snap'];
/** The helpers and fixtures that test files share. */
const FIXTURES = [
  'test',
  'tools/test',
  'tools/release/test-steps.mjs',
  'tools/release/soak-variants.mjs',
  ...TEST_FILES,
];
/** Everything but the pages and the test files. `PRODUCT` and `FIXTURES` add their own Markdown. */
const CODE = ['.', ':!docs', ':!*.md', ...TEST_FILES];
/** Code that may read a page or another test file: by itself, or through a tool, git or `npm pack`. */
const READS_CHECKOUT =
  /\.md\b|\.(?:test|browser)\.ts|\.snap\b|\b(?:docs|README|benchmarks|git|pack)\b|\bsite[/']|\btools\b(?!\/build\/)/;
/** The environment variables that select what the tests use or do. */
const TEST_VARIABLE =
  /^(?:SPLITBRAIN_|UPDATE_SCREENSHOTS$|CHROMIUM$|FIREFOX$|CONFORMANCE$|POSTGRES_BIN$|NODE_OPTIONS$|CI$|TZ$)/;

export function runVitest(log, files, flags, options) {
  const { node = process.execPath, env, signal } = options;
  const args = [
    'node_modules/vitest/vitest.mjs',
    'run',
    '--config',
    'test/all.config.ts',
    ...files,
    ...flags,
  ];
  return runLogged(
    log,
    [node, ...args],
    {
      // Node.js would read these certificates each time it starts. Few tests download packages.
      NODE_EXTRA_CA_CERTS: undefined,
      SPLITBRAIN_TEST_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS,
      ...GO_ENV,
      ...env,
      PATH: `${dirname(node)}${delimiter}${GO_ENV.PATH}`,
    },
    signal,
  );
}

async function runTests(log, files, options) {
  const report = `${log}.json`;
  rmSync(report, { force: true });
  const flags = [...REPORTERS, `--outputFile.json=${report}`];
  const outcome = await runVitest(log, files, flags, options).then(
    (lines) => ({ notes: lines.filter((line) => /^skipped \d+ in /.test(line)) }),
    (error) => {
      if (!existsSync(report)) throw error;
      return { status: 'failed', notes: [error.message] };
    },
  );
  return { ...checkTestReport(JSON.parse(readFileSync(report, 'utf8'))), ...outcome };
}

/** Vitest exits with 0 even if it skipped every test of a file. */
export function checkTestReport({ testResults }) {
  const files = testResults.map((file) => file.assertionResults.map(({ status }) => status));
  const count = (wanted) => files.flat().filter((status) => status === wanted).length;
  const [passed, failed] = [count('passed'), count('failed')];
  const tests = { passed, failed, skipped: files.flat().length - passed - failed };
  if (failed > 0) return { status: 'failed', tests };
  const hasRun = passed > 0 && files.every((statuses) => statuses.includes('passed'));
  return { status: hasRun ? 'passed' : 'skipped', tests };
}

export const installNode = (version) => installProgram(PROGRAMS, `nodejs=${version}`, 'node');

export function needsMongod(file) {
  return file.includes('.soak.') && readSource(file).includes("'MONGOD'");
}

const readSource = (file) => [...readWithHelpers(file).values()].join('\n');

export function findMongod() {
  const given = process.env.MONGOD ?? 'mongod';
  return spawnSync(given, ['--version']).status === 0
    ? given
    : installProgram(PROGRAMS, 'mongodb=8.3', 'mongod');
}

/**
 * Returns the inputs of a test file, for `createStepHasher`. They are all files, except that pages and
 * other tests count only if its code or a helper's mentions one.
 */
export function describeTestInputs(file) {
  const code = readSource(file).replaceAll(/^\s*(?:\/\/.*|\/\*\*.*\*\/| \* .*)$/gm, '');
  return {
    inputs: READS_CHECKOUT.test(code) ? [['.']] : [PRODUCT, FIXTURES, CODE],
    files: [file, `${dirname(file)}/__snapshots__/${basename(file)}.snap`],
    settings: Object.entries(process.env)
      .filter(([name]) => TEST_VARIABLE.test(name))
      .sort(),
  };
}

export const HASHES_STEP = {
  name: 'hashes',
  inputs: [SIMULATOR, FIXTURES],
  run: async (log) => ({
    notes: (await runScript(log, 'test:nodes', ...listOtherReleases().map(installNode))).slice(-1),
  }),
};

/** The comparisons of timing with real servers need an idle machine. The others test the docs' figures. */
export function listReleaseTestSteps() {
  return listReleaseFiles().map((file) => {
    const isTiming = file.startsWith('test/conformance/');
    return {
      name: `${isTiming ? 'timing' : 'figures'}/${basename(file, '.release.test.ts')}`,
      ...describeTestInputs(file),
      runsAlone: isTiming,
      run: (log) => runTests(log, [file], { env: isTiming ? { CONFORMANCE: 'timing' } : {} }),
    };
  });
}
