// The steps of the soak. Each has the path of its tests as its name, so that a folder selects them.
import { randomInt } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';

import { listOtherReleases } from '../test/node-binaries.mjs';
import { PRODUCT } from './inputs.mjs';
import { listSoakFiles, usesSeeds } from './test-files.mjs';
import { FIXTURES, installNode, listTestInputs, runTests } from './test-steps.mjs';

const GIVEN_SEED = process.env.SPLITBRAIN_SOAK_SEED;
/** The gate uses the seeds from 1. */
const [MIN_SEED, MAX_SEED] = [1_000_000, 900_000_000];

/** These files take hours, so each is divided into this many steps. */
const PART_COUNTS = { 'test/renaming/renaming.soak.test.ts': 30 };

/** The tests of `test/releases.config.ts`, which depend on the Node.js release. */
const RELEASE_PATHS = [
  'test/services/node-internals',
  'test/services/runtime',
  'test/runners/node-release.long.test.ts',
  'test/packages/packages.long.test.ts',
];

/**
 * Calls `run` with a new seed, or with that of the last attempt if that did not pass. So a failure
 * cannot go away by chance.
 */
export async function runWithSeed(seedFile, run) {
  const seed = existsSync(seedFile)
    ? readFileSync(seedFile, 'utf8')
    : String(randomInt(MIN_SEED, MAX_SEED));
  writeFileSync(seedFile, seed);
  const result = await run(seed);
  if (result.status === 'passed') rmSync(seedFile);
  return result;
}

function createFileStep(file, part) {
  const name = part === undefined ? file : `${file}/${part}`;
  const run = (log, env) => runTests(log, [file], { env: { SPLITBRAIN_TEST_PART: part, ...env } });
  const step = { name, inputs: listTestInputs(file) };
  if (!usesSeeds(file)) return { ...step, run };
  const runSeed = async (log, seed) => {
    const command = `SPLITBRAIN_SOAK_SEED=${seed} npm run soak -- ${name}`;
    console.log(`${name}: seed ${seed}`);
    const result = await run(log, { SPLITBRAIN_SOAK_SEED: seed });
    const notes =
      result.status === 'failed' ? [...result.notes, `repeat: ${command}`] : result.notes;
    return { ...result, notes, seed };
  };
  return {
    ...step,
    settings: GIVEN_SEED,
    run: (log) =>
      GIVEN_SEED === undefined
        ? runWithSeed(`${log}.seed`, (seed) => runSeed(log, seed))
        : runSeed(log, GIVEN_SEED),
  };
}

function listFileSteps(file) {
  const count = PART_COUNTS[file];
  if (count === undefined) return [createFileStep(file)];
  return Array.from({ length: count }, (_, index) =>
    createFileStep(file, `${index + 1}-of-${count}`),
  );
}

function createReleaseStep(path, release) {
  return {
    name: `${path}/node-${release}`,
    inputs: [PRODUCT, FIXTURES, [path]],
    run: (log) =>
      runTests(log, [path], { config: 'test/releases.config.ts', node: installNode(release) }),
  };
}

export function listSoakSteps() {
  return [
    ...listSoakFiles().flatMap(listFileSteps),
    ...listOtherReleases().flatMap((release) =>
      RELEASE_PATHS.map((path) => createReleaseStep(path, release)),
    ),
  ];
}
