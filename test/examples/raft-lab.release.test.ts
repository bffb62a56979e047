import { expect, test } from 'vitest';

import { createLab2025, createWorkshop, QUICK, WITH_GO } from './raft-lab/labs.ts';

test('the kit for the Raft lab passes a correct node', WITH_GO, () => {
  const { code, output } = createWorkshop(createLab2025()).fuzz(QUICK);
  expect(code, output).toBe(0);
  expect(output).not.toMatch(/^Not exercised: /m);
});
