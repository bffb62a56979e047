// Vitest runs this before each test file. It divides a file's tests between the gate and the soak.
import { relative, sep } from 'node:path';
import { beforeAll, beforeEach, expect, type RunnerTask } from 'vitest';

import { OTHER_TIER, SOAK_VARIANTS } from '../../tools/release/soak-variants.mjs';
import { usesSeeds } from '../../tools/release/test-files.mjs';

const listNames = (task: RunnerTask): string[] =>
  task.type === 'suite' ? task.tasks.flatMap(listNames) : [task.fullTestName];

const file = relative('.', expect.getState().testPath!).replaceAll(sep, '/');
const variants = SOAK_VARIANTS.get(file);

if (variants !== undefined && process.env['SPLITBRAIN_SOAK_ALL'] !== '1') {
  const isSoak = process.env['SPLITBRAIN_SOAK_SEED'] !== undefined;
  const runsAll = isSoak && (variants.needsEarlierTests || usesSeeds(file));
  // eslint-disable-next-line no-empty-pattern -- Vitest requires a pattern here.
  beforeAll(({}, suite) => {
    const matches = listNames(suite).map((name) => variants.names.test(name));
    if (!isSoak && new Set(matches).size < 2)
      throw new Error(
        `The pattern in soak-variants.mjs must match some tests of ${file}, but not all`,
      );
  });
  beforeEach(({ task, skip }) => {
    skip(!runsAll && variants.names.test(task.fullTestName) !== isSoak, OTHER_TIER);
  });
}
