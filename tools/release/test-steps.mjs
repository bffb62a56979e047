// The tests that `.ci/run` leaves out: unsampled cases, trace hashes and comparisons of timing.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, delimiter, dirname } from 'node:path';

import { installProgram, listOtherReleases } from '../test/node-binaries.mjs';
import { PROGRAMS, runLogged, runScript } from './command.mjs';
import { PRODUCT, SIMULATOR } from './inputs.mjs';
import { listSampledFiles, readWithHelpers } from './sampled-files.mjs';

const LONG = 'test/long.config.ts';
const CONFIGS = [LONG, 'vitest.config.ts', 'test/browser/vitest.config.ts'];
const RELEASES = 'test/releases.config.ts';
/** These files take hours, so each is divided into this many steps: see `selectPart`. */
const PART_COUNTS = { 'test/renaming/renaming.long.test.ts': 30 };
const TIMING = [
  'test/conformance/etcd/etcd-timing.long.test.ts',
  'test/conformance/zookeeper/zookeeper-real.long.test.ts',
];
const REPORTERS = [
  '--reporter=verbose',
  '--reporter=json',
  '--reporter=./test/support/ci-reporter.ts',
];

/** Test files share their helpers and fixtures, but no test file depends on another. */
const FIXTURES = [
  'test',
  'tools/test',
  'tools/release/test-steps.mjs',
  ':!*.test.ts',
  ':!*.browser.ts',
  ':!*.snap',
];
/** These are inputs only of the tests that mention them, so that editing a page outdates few. */
const OTHER_INPUTS = ['README', 'benchmarks', 'docs', 'tools/docs'];

async function runTests(log, config, files, { node = process.execPath, env }) {
  const report = `${log}.json`;
  rmSync(report, { force: true });
  const args = ['run', '--config', config, ...files, ...REPORTERS, `--outputFile.json=${report}`];
  const outcome = await runLogged(log, [node, 'node_modules/vitest/vitest.mjs', ...args], {
    // Node.js would read these certificates each time it starts. Few tests download packages.
    NODE_EXTRA_CA_CERTS: undefined,
    SPLITBRAIN_TEST_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS,
    VITEST_MAX_WORKERS: '1',
    CONFORMANCE: 'compare',
    MONGOD: findMongod(),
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

const installNode = (version) => installProgram(PROGRAMS, `nodejs=${version}`, 'node');

function findMongod() {
  const given = process.env.MONGOD ?? 'mongod';
  return spawnSync(given, ['--version']).status === 0
    ? given
    : installProgram(PROGRAMS, 'mongodb=8.3', 'mongod');
}

/** Without a `release`, the running Node.js runs the file. */
function createFullStep(config, file, { release, part } = {}) {
  const snapshot = `${dirname(file)}/__snapshots__/${basename(file)}.snap`;
  const source = [...readWithHelpers(file).values()].join('\n');
  const others = OTHER_INPUTS.filter((name) => source.includes(name)).map((name) => [`${name}*`]);
  return {
    name: [release && `node/${release}`, file, part].filter(Boolean).join('/'),
    inputs: [PRODUCT, FIXTURES, [file, snapshot], ...others],
    run: (log) =>
      runTests(log, config, [file], {
        node: release && installNode(release),
        env: { SPLITBRAIN_TEST_FULL: '1', SPLITBRAIN_TEST_PART: part },
      }),
  };
}

function listFileSteps(config, file) {
  const count = PART_COUNTS[file];
  if (count === undefined) return [createFullStep(config, file)];
  return Array.from({ length: count }, (_, index) =>
    createFullStep(config, file, { part: `${index + 1}-of-${count}` }),
  );
}

export function listFullSteps() {
  const repeated = listSampledFiles(RELEASES);
  return [
    ...CONFIGS.flatMap((config) =>
      listSampledFiles(config).flatMap((file) => listFileSteps(config, file)),
    ),
    ...listOtherReleases().flatMap((release) =>
      repeated.map((file) => createFullStep(RELEASES, file, { release })),
    ),
  ];
}

export const HASHES_STEP = {
  name: 'hashes',
  inputs: [SIMULATOR, FIXTURES],
  run: async (log) => ({
    notes: (await runScript(log, 'test:nodes', ...listOtherReleases().map(installNode))).slice(-1),
  }),
};

/** The other comparisons with real servers are part of the long tests. */
export const TIMING_STEP = {
  name: 'timing',
  inputs: [SIMULATOR, FIXTURES, TIMING],
  runsAlone: true,
  run: (log) => runTests(log, LONG, TIMING, { env: { CONFORMANCE: 'timing' } }),
};
