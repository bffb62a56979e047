// Tests a Raft for the lab of MIT's 6.5840: node fuzz.mjs LAB [options of `splitbrain fuzz`]

import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

import { buildLab } from './build.mjs';
import { LabError } from './layout.mjs';

const OUTPUT = 'raft-lab-build';
const EXIT_INVALID_INPUT = 64;

const [path, ...options] = process.argv.slice(2);
try {
  if (path === undefined || path.startsWith('-'))
    throw new LabError(
      'Usage: node fuzz.mjs LAB [options of `splitbrain fuzz`]\nLAB is the folder that contains raft.go, or a folder above it.',
    );
  const { folder, notExercised } = buildLab(path, OUTPUT);
  console.error(`Built ${folder} into ${OUTPUT}.`);
  const root = dirname(createRequire(import.meta.url).resolve('splitbrain/package.json'));
  const args = [
    join(root, 'bin/splitbrain.js'),
    'fuzz',
    join(OUTPUT, 'simulation.mjs'),
    ...options,
  ];
  process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;
  for (const part of notExercised) console.error(`Not exercised: ${part}.`);
} catch (error) {
  if (!(error instanceof LabError)) throw error;
  console.error(error.message);
  process.exitCode = EXIT_INVALID_INPUT;
}
