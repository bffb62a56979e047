// The test suites at full size. They are divided, so that an interruption loses little.
import { spawnSync } from 'node:child_process';
import { delimiter, dirname, join } from 'node:path';

import { installProgram, listOtherReleases } from '../test/node-binaries.mjs';
import { ROOT, runLogged, runScript } from './command.mjs';

const LONG = ['--config', 'test/long.config.ts'];
const TIMING = [
  'test/conformance/etcd/etcd-timing.long.test.ts',
  'test/conformance/zookeeper/zookeeper-real.long.test.ts',
];
const PROGRAMS = join(ROOT, '.cache/release/programs');
const REPORTERS = ['--reporter=verbose', '--reporter=./test/support/ci-reporter.ts'];

async function runTests(log, args, { node = process.execPath, env = {} } = {}) {
  const lines = await runLogged(
    log,
    [node, 'node_modules/vitest/vitest.mjs', 'run', ...args, ...REPORTERS],
    {
      SPLITBRAIN_TEST_FULL: '1',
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

/** Returns `count` steps. `run` also gets the part, such as `3/20`. */
function divide(group, count, run) {
  return Array.from({ length: count }, (_, index) => ({
    name: `${group}/${index + 1}`,
    run: (log) => run(log, `${index + 1}/${count}`),
  }));
}

export function listTestSteps() {
  const releases = listOtherReleases();
  return [
    { name: 'quick', run: (log) => runTests(log, []) },
    ...divide('long', 20, (log, part) =>
      runTests(log, [...LONG, `--shard=${part}`, '--project=!renaming']),
    ),
    ...divide('renaming', 5, (log, part) =>
      runTests(log, [...LONG, '--project=renaming'], { env: { SPLITBRAIN_TEST_PART: part } }),
    ),
    { name: 'browser', run: (log) => runTests(log, ['--config', 'test/browser/vitest.config.ts']) },
    ...releases.map((version) => ({
      name: `node/${version}`,
      run: (log) =>
        runTests(log, ['--config', 'test/releases.config.ts'], { node: installNode(version) }),
    })),
    {
      name: 'hashes',
      run: async (log) => ({
        notes: (await runScript(log, 'test:nodes', ...releases.map(installNode))).slice(-1),
      }),
    },
  ];
}

/** The other comparisons with real servers are part of the long tests. */
export const TIMING_STEP = {
  name: 'timing',
  runsAlone: true,
  run: (log) => runTests(log, [...LONG, ...TIMING], { env: { CONFORMANCE: 'timing' } }),
};
