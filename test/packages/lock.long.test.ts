import { expect, it } from 'vitest';

import { runSeed } from '../renaming/verdicts.ts';

const FILE = 'test/packages/lock.sim.js';
/** With this seed, a worker outlives its lease. */
const LATE_WRITE = 1;

it("a holder that outlives its lease overwrites the next holder's write", async () => {
  expect(await runSeed(`${FILE}:lock`, `${LATE_WRITE}`)).toContain('a worker overwrote version');
});

it('a resource that checks the version of each write loses none', async () => {
  expect(await runSeed(`${FILE}:lock-fenced`, `${LATE_WRITE}`)).toContain(
    '1 passed, 0 failed, 0 inconclusive',
  );
});
