import { beforeAll, type RunnerTask } from 'vitest';

import { sample } from './sample.ts';

const REASON = 'outside this sample (npm run test:full runs it)';

const listTests = (task: RunnerTask): RunnerTask[] =>
  task.type === 'suite' ? task.tasks.flatMap(listTests) : [task];

/**
 * Runs a sample of this file's tests, which must not depend on each other. The others count as
 * skipped, and keep their snapshots.
 */
export function sampleTests(count?: number): void {
  // `npm run test:update` must reach every snapshot.
  if (process.env['SPLITBRAIN_TEST_UPDATE'] === '1') return;
  // eslint-disable-next-line no-empty-pattern -- vitest reads the names of fixtures from it
  beforeAll(({}, file) => {
    const tests = listTests(file).filter(({ mode }) => mode === 'run');
    const chosen = sample(tests, count);
    for (const test of tests.filter((one) => !chosen.includes(one))) {
      test.mode = 'skip';
      test.result = { state: 'skip', note: REASON };
    }
  });
}
