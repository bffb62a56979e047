import { expect, it } from 'vitest';

import { canFaultsExplain } from '../../../src/scenario/checks/history-checks.ts';

it.each([
  [{ kinds: ['kill'], clients: 2, writes: 2 }, true],
  [{ kinds: ['kill'], clients: 2, writes: 3 }, false],
  [{ kinds: ['kill', 'pause'], clients: 2, writes: 4 }, true],
  [{ kinds: [], clients: 2, writes: 1 }, false],
  [{ kinds: ['kill'], clients: 2, writes: 1, nemesis: {} }, false],
])('scheduled faults explain unknown writes with %j: %s', (run, expected) => {
  const world = {
    scenario: { nemesis: run.nemesis ?? null },
    faults: { listEffectiveKinds: () => run.kinds },
    drivers: Array.from({ length: run.clients }),
  };
  expect(canFaultsExplain(world, run.writes)).toBe(expected);
});
