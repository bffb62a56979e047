import { spawnSync } from 'node:child_process';

/** Outside a git checkout, there is no hash, and the sample is always the same. */
function hashSource() {
  const options = { cwd: import.meta.dirname, encoding: 'utf8' };
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD:src'], options);
  return status === 0 ? stdout.slice(0, 8) : '1';
}

/** Chooses the samples. Only a commit to `src` changes it, so no other one can hide a failure. */
export const SAMPLE_SEED = process.env.SPLITBRAIN_TEST_SEED || hashSource();
