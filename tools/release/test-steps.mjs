// The steps of the release check that run test files.
import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';

import { installProgram, listOtherReleases } from '../test/node-binaries.mjs';
import { listFiles, PROGRAMS, runLogged } from './command.mjs';
import { runVitest } from './run-tests.mjs';
import { listNodeDependentFiles, listSeededFiles, readWithHelpers } from './test-files.mjs';

/** The gate uses the seeds from 1. */
export const SEED = process.env.SPLITBRAIN_TEST_SEED ?? String(randomInt(1_000_000, 900_000_000));

const ONE_WORKER = '--maxWorkers=1';

const installNode = (version) => installProgram(PROGRAMS, `nodejs=${version}`, 'node');

function findMongod() {
  const given = process.env.MONGOD ?? 'mongod';
  return spawnSync(given, ['--version']).status === 0
    ? given
    : installProgram(PROGRAMS, 'mongodb=8.3', 'mongod');
}

function createFileStep(file, index) {
  return {
    name: file.replace('.release.test.ts', ''),
    runsAlone: file.endsWith('-timing.release.test.ts'),
    run(log) {
      // The first ranges are those of the steps `seeds` and `node`.
      const env = { SPLITBRAIN_TEST_SEED: SEED, SPLITBRAIN_TEST_PORT_RANGE: String(index + 4) };
      if ([...readWithHelpers(file).values()].some((text) => text.includes("'MONGOD'")))
        env.MONGOD = findMongod();
      return runVitest(log, [file], { env });
    },
  };
}

export function listTestSteps() {
  return [
    {
      name: 'seeds',
      run: (log) =>
        runVitest(log, [ONE_WORKER, ...listSeededFiles()], { env: { SPLITBRAIN_TEST_SEED: SEED } }),
    },
    ...listOtherReleases().flatMap((version) => [
      {
        name: `node-${version}/tests`,
        run: (log) =>
          runVitest(log, [ONE_WORKER, ...listNodeDependentFiles()], { node: installNode(version) }),
      },
      {
        name: `node-${version}/hashes`,
        async run(log) {
          const command = [process.execPath, 'tools/test/nodes.mjs', installNode(version)];
          return { notes: (await runLogged(log, command)).slice(-1) };
        },
      },
    ]),
    ...listFiles(['test/*.release.test.ts']).map(createFileStep),
  ];
}
