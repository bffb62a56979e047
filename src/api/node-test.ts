/** The face for `node --test`: `simTest` for people's own nodes, `campaign` for scenarios. */
import { test } from 'node:test';

import { campaignWith, simTestWith, type RunnerFace } from '../testing/runner-adapter.ts';
import { testLine } from '../testing/test-line.ts';

/** How Node was told to read the tests (`--import tsx`), without what chose among them. */
function readingFlags(): string[] {
  return process.execArgv.filter((word, at, all) => {
    const option = word.startsWith('-') ? word : all[at - 1];
    return option?.startsWith('--test') !== true;
  });
}

const face: RunnerFace = {
  register: (name, body, timeout) => {
    void test(name, { timeout }, body);
  },
  rerun: (name) =>
    testLine(
      ['node', ...readingFlags(), '--test', '--test-name-pattern'],
      name,
      // Each file of tests is a process of its own.
      process.argv[1],
    ),
};

export const simTest: ReturnType<typeof simTestWith> = simTestWith(face);
export const campaign: ReturnType<typeof campaignWith> = campaignWith(face);

export type * from '../testing/runner-adapter.ts';
