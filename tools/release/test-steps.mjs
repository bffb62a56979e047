// Runs test files as steps, and defines the tests of the release check.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, delimiter, dirname } from 'node:path';

import { installProgram, listOtherReleases } from '../test/node-binaries.mjs';
import { PROGRAMS, runLogged, runScript } from './command.mjs';
import { PRODUCT, SIMULATOR } from './inputs.mjs';
import { listReleaseFiles, readWithHelpers } from './test-files.mjs';

const REPORTERS = [
  '--reporter=verbose',
  '--reporter=json',
  '--reporter=./test/support/ci-reporter.ts',
];

/** Test files share their helpers and fixtures, but no test file depends on another. */
export const FIXTURES = [
  'test',
  'tools/test',
  'tools/release/test-steps.mjs',
  ':!*.test.ts',
  ':!*.browser.ts',
  ':!*.snap',
];
/** These are inputs only of the tests that mention them, so that editing a page outdates few. */
const OTHER_INPUTS = ['README', 'benchmarks', 'docs', 'tools/docs'];

export async function runTests(log, files, options = {}) {
  const { config = 'test/soak.config.ts', node = process.execPath, env } = options;
  const report = `${log}.json`;
  rmSync(report, { force: true });
  const args = ['run', '--config', config, ...files, ...REPORTERS, `--outputFile.json=${report}`];
  const outcome = await runLogged(log, [node, 'node_modules/vitest/vitest.mjs', ...args], {
    // Node.js would read these certificates each time it starts. Few tests download packages.
    NODE_EXTRA_CA_CERTS: undefined,
    SPLITBRAIN_TEST_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS,
    VITEST_MAX_WORKERS: '1',
    ...(files.some(needsMongod) && { MONGOD: findMongod() }),
    PATH: `${dirname(node)}${delimiter}${process.env.PATH}`,
    ...env,
  }).then(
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

function needsMongod(file) {
  return file.includes('.soak.') && readSource(file).includes("'MONGOD'");
}

const readSource = (file) => [...readWithHelpers(file).values()].join('\n');

function findMongod() {
  const given = process.env.MONGOD ?? 'mongod';
  return spawnSync(given, ['--version']).status === 0
    ? given
    : installProgram(PROGRAMS, 'mongodb=8.3', 'mongod');
}

export function listTestInputs(file) {
  const snapshot = `${dirname(file)}/__snapshots__/${basename(file)}.snap`;
  const source = readSource(file);
  const others = OTHER_INPUTS.filter((name) => source.includes(name)).map((name) => [`${name}*`]);
  return [PRODUCT, FIXTURES, [file, snapshot], ...others];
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
      inputs: listTestInputs(file),
      runsAlone: isTiming,
      run: (log) => runTests(log, [file], { env: isTiming && { CONFORMANCE: 'timing' } }),
    };
  });
}
