// The test suites at full size. The long one is divided, so that an interruption loses little.
import { spawnSync } from 'node:child_process';
import { delimiter, dirname, join } from 'node:path';

import { installProgram, listOtherReleases } from '../test/node-binaries.mjs';
import { ROOT, runLogged, runScript } from './command.mjs';

const LONG_SHARDS = 20;
const PROGRAMS = join(ROOT, '.cache/release/programs');
const REPORTERS = ['--reporter=default', '--reporter=./test/support/ci-reporter.ts'];

function runTests(log, args, { node = process.execPath, env = {} } = {}) {
  const lines = runLogged(
    log,
    [node, 'node_modules/vitest/vitest.mjs', 'run', ...args, ...REPORTERS],
    {
      SPLITBRAIN_TEST_FULL: '1',
      CONFORMANCE: 'compare',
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

export function listTestSteps() {
  const releases = listOtherReleases();
  const shards = Array.from({ length: LONG_SHARDS }, (_, index) => index + 1);
  return [
    {
      name: 'hashes',
      run: (log) => ({
        notes: runScript(log, 'test:nodes', ...releases.map(installNode)).slice(-1),
      }),
    },
    { name: 'quick', run: (log) => runTests(log, []) },
    { name: 'browser', run: (log) => runTests(log, ['--config', 'test/browser/vitest.config.ts']) },
    ...releases.map((version) => ({
      name: `node/${version}`,
      run: (log) =>
        runTests(log, ['--config', 'test/releases.config.ts'], { node: installNode(version) }),
    })),
    ...shards.map((shard) => ({
      name: `long/${shard}`,
      run: (log) =>
        runTests(log, ['--config', 'test/long.config.ts', `--shard=${shard}/${LONG_SHARDS}`], {
          env: { MONGOD: findMongod() },
        }),
    })),
  ];
}
