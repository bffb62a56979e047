// The tests that `.ci/run` leaves out: further cases, trace hashes and comparisons of timing.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, delimiter, dirname, join } from 'node:path';

import { SAMPLE_SEED } from '../../test/support/sample-seed.mjs';
import { installProgram, listOtherReleases } from '../test/node-binaries.mjs';
import { ROOT, runLogged, runScript } from './command.mjs';
import { listFiles, PRODUCT, SIMULATOR } from './inputs.mjs';

const LONG = ['--config', 'test/long.config.ts'];
const BROWSER = ['--config', 'test/browser/vitest.config.ts'];
const TIMING = [
  'test/conformance/etcd/etcd-timing.long.test.ts',
  'test/conformance/zookeeper/zookeeper-real.long.test.ts',
];
const PROGRAMS = join(ROOT, '.cache/release/programs');
const REPORTERS = ['--reporter=verbose', '--reporter=./test/support/ci-reporter.ts'];

/** Test files share their helpers and fixtures, but no test file depends on another. */
const FIXTURES = [
  'test',
  'tools/test',
  'tools/release/test-steps.mjs',
  ':!*.test.ts',
  ':!*.browser.ts',
  ':!*.snap',
];
/** The pages that the sampled tests in each folder of `test` read. */
const PAGES = {
  bench: ['docs/protocols/replication.md'],
  packages: ['docs/reference/packages.md'],
  release: ['README.md'],
};
/** The modules that draw a sample for the test files that import them. */
const SAMPLERS = ['support/sample.ts', 'mutation-tests.ts', 'test-on-real-servers.ts'];

async function runTests(log, args, { node = process.execPath, env = {} } = {}) {
  const lines = await runLogged(
    log,
    [node, 'node_modules/vitest/vitest.mjs', 'run', ...args, ...REPORTERS],
    {
      SPLITBRAIN_TEST_SEED: SAMPLE_SEED,
      SPLITBRAIN_TEST_SECOND_SAMPLE: '1',
      // Node.js would read these certificates each time it starts.
      NODE_EXTRA_CA_CERTS: undefined,
      VITEST_MAX_WORKERS: '1',
      CONFORMANCE: 'compare',
      MONGOD: findMongod(),
      PATH: `${dirname(node)}${delimiter}${process.env.PATH}`,
      ...env,
    },
  );
  return { notes: lines.filter((line) => /^skipped \d+ in /.test(line)) };
}

const installNode = (version) => installProgram(PROGRAMS, `nodejs=${version}`, 'node');

function findMongod() {
  const given = process.env.MONGOD ?? 'mongod';
  return spawnSync(given, ['--version']).status === 0
    ? given
    : installProgram(PROGRAMS, 'mongodb=8.3', 'mongod');
}

/** Returns the test files that draw a sample, by their folder in `test`. */
function groupSampledFiles() {
  const groups = {};
  for (const file of listFiles(ROOT, ['test/*.long.test.ts', 'test/*.browser.ts'])) {
    const source = readFileSync(join(ROOT, file), 'utf8');
    if (SAMPLERS.some((sampler) => source.includes(`/${sampler}';`)))
      (groups[file.split('/')[1]] ??= []).push(file);
  }
  return groups;
}

function createSampleStep([folder, files]) {
  const snapshots = files.map((file) => `${dirname(file)}/__snapshots__/${basename(file)}.snap`);
  return {
    name: `tests/${folder}`,
    inputs: [PRODUCT, FIXTURES, [...files, ...snapshots, ...(PAGES[folder] ?? [])]],
    settings: SAMPLE_SEED,
    run: (log) => runTests(log, [...(folder === 'browser' ? BROWSER : LONG), ...files]),
  };
}

export function listTestSteps() {
  const releases = listOtherReleases();
  return [
    ...Object.entries(groupSampledFiles()).map(createSampleStep),
    ...releases.map((version) => ({
      name: `node/${version}`,
      inputs: [SIMULATOR, FIXTURES, ['test/node-internals', 'test/services/runtime']],
      settings: SAMPLE_SEED,
      run: (log) =>
        runTests(log, ['--config', 'test/releases.config.ts'], { node: installNode(version) }),
    })),
    {
      name: 'hashes',
      inputs: [SIMULATOR, FIXTURES],
      run: async (log) => ({
        notes: (await runScript(log, 'test:nodes', ...releases.map(installNode))).slice(-1),
      }),
    },
  ];
}

/** The other comparisons with real servers are part of the long tests. */
export const TIMING_STEP = {
  name: 'timing',
  inputs: [SIMULATOR, FIXTURES, TIMING],
  runsAlone: true,
  run: (log) => runTests(log, [...LONG, ...TIMING], { env: { CONFORMANCE: 'timing' } }),
};
