// The steps of the soak. Each has the path of its test file as its name, so that a folder selects them.
import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { listOtherReleases, NoBinaryError } from '../test/node-binaries.mjs';
import { listPendingSteps, readResult, storeResult } from './progress.mjs';
import { runTestFiles } from './test-batch.mjs';
import { listNodeDependentFiles, listSoakFiles } from './test-files.mjs';
import { describeTestInputs, findMongod, installNode, needsMongod } from './test-steps.mjs';

const GIVEN_SEED = process.env.SPLITBRAIN_SOAK_SEED;
/** The gate uses the seeds from 1. */
const [MIN_SEED, MAX_SEED] = [1_000_000, 900_000_000];

export function listSoakSteps() {
  const createStep = (file, release) => ({
    name: release === undefined ? file : `${file}/node-${release}`,
    file,
    release,
    ...describeTestInputs(file),
  });
  const nodeDependentFiles = listNodeDependentFiles();
  return [
    ...listSoakFiles().map((file) => createStep(file)),
    ...listOtherReleases().flatMap((release) =>
      nodeDependentFiles.map((file) => createStep(file, release)),
    ),
  ];
}

/**
 * Calls `run` with a new seed, or with that of the last attempt unless that returned true. So a failure
 * cannot go away by chance.
 */
export async function runWithSeed(seedFile, run) {
  const seed = existsSync(seedFile)
    ? readFileSync(seedFile, 'utf8')
    : String(randomInt(MIN_SEED, MAX_SEED));
  writeFileSync(seedFile, seed);
  if (await run(seed)) rmSync(seedFile);
}

/** Returns the path that `install` gives. If it cannot, the steps that need the program are skipped. */
function installOrSkip(install, steps, folder) {
  if (steps.length === 0) return undefined;
  try {
    return install();
  } catch (error) {
    if (!(error instanceof NoBinaryError)) throw error;
    for (const [index, { name, key }] of steps.entries())
      storeResult(folder, { name, key, status: 'skipped', notes: index ? [] : [error.message] });
    return undefined;
  }
}

/** Runs one Vitest process for each Node.js release, and returns whether all succeeded. */
async function runBatches(steps, seed, { folder, jobs }) {
  const select = (wanted) => steps.filter(({ release }) => release === wanted);
  const env = { VITEST_MAX_WORKERS: String(jobs) };
  const withMongod = select(undefined).filter(({ file }) => needsMongod(file));
  const MONGOD = installOrSkip(findMongod, withMongod, folder);
  let hasPassed = await runTestFiles(
    select(undefined).filter((step) => MONGOD !== undefined || !withMongod.includes(step)),
    { folder, env: { ...env, MONGOD, SPLITBRAIN_SOAK_SEED: seed } },
  );
  for (const release of listOtherReleases()) {
    const node = installOrSkip(() => installNode(release), select(release), folder);
    if (node === undefined) continue;
    console.log(`== Node.js ${release}`);
    const options = { folder, node, env: { ...env, SPLITBRAIN_SOAK_SEED: undefined } };
    if (!(await runTestFiles(select(release), options))) hasPassed = false;
  }
  return hasPassed;
}

export async function runSoak(selected, options, allSteps) {
  const { folder } = options;
  const run = async (seed) => {
    console.log(`Seed: ${seed}`);
    const hasPassed = await runBatches(listPendingSteps(selected, options), seed, options);
    if (!hasPassed) console.log(`Repeat: SPLITBRAIN_SOAK_SEED=${seed} npm run soak -- FILE`);
    return hasPassed && allSteps.every((step) => readResult(folder, step).status !== 'failed');
  };
  mkdirSync(folder, { recursive: true });
  await (GIVEN_SEED === undefined ? runWithSeed(join(folder, 'seed'), run) : run(GIVEN_SEED));
}
