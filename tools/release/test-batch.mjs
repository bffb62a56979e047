// Runs many test files in one Vitest process. Each file is a step, with its own stored result.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { forgetResults, readResult } from './progress.mjs';
import { runVitest } from './test-steps.mjs';

const REPORTERS = ['--reporter=default', '--reporter=./tools/release/result-reporter.mjs'];

/**
 * Runs `steps`, each of which has a `file`. Returns whether Vitest succeeded.
 * A step whose file does not end is left without a result.
 */
export async function runTestFiles(steps, { folder, ...options }) {
  // Without names, Vitest would run every file.
  if (steps.length === 0) return true;
  mkdirSync(folder, { recursive: true });
  forgetResults(steps, { folder });
  const plan = resolve(join(folder, 'plan.json'));
  writeFileSync(plan, JSON.stringify({ folder: resolve(folder), steps }));
  const files = steps.map(({ file }) => file);
  const env = { ...options.env, SPLITBRAIN_TEST_PLAN: plan };
  try {
    await runVitest(null, files, REPORTERS, { ...options, env });
    return true;
  } catch (error) {
    // If no file explains the failure, any of them may have caused it.
    if (steps.every((step) => ['passed', 'skipped'].includes(readResult(folder, step).status)))
      forgetResults(steps, { folder });
    console.error(error.message.replace(/^`.*`/s, 'Vitest'));
    return false;
  }
}
