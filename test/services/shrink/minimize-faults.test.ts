import { describe, expect, it } from 'vitest';

import type { FaultEntry } from '../../../src/scenario/spec/schema.ts';
import { minimizeFaults } from '../../../src/services/shrink/minimize-faults.ts';

/** Minimizes the faults 0, 1, 2 and so on, and counts the distinct schedules that it tries. */
function minimize(count: number, required: readonly number[], isFailureDuringFaults = false) {
  const faults = Array.from({ length: count }, (_, id): FaultEntry => ({
    id: String(id),
    kind: 'kill',
  }));
  const tried = new Set<string>();
  const found = minimizeFaults(
    faults,
    {
      isFailureDuringFaults,
      listPinned: () => [],
      rankPartners: (_last, earlier) => earlier.toReversed(),
    },
    (some) => {
      const ids = some.map(({ id }) => Number(id)).sort((a, b) => a - b);
      tried.add(ids.join());
      return required.every((id) => ids.includes(id));
    },
  );
  return { ids: found.map(({ id }) => Number(id)).sort((a, b) => a - b), runs: tried.size };
}

describe('the search for the required faults', () => {
  it('finds every set of up to three out of nine', () => {
    for (let mask = 1; mask < 1 << 9; mask += 1) {
      const required = [...Array(9).keys()].filter((id) => (mask >> id) & 1);
      if (required.length <= 3) expect(minimize(9, required).ids).toEqual(required);
    }
  });

  it.each([
    { count: 2, required: [0], maxRuns: 1 },
    { count: 2, required: [0, 1], maxRuns: 3 },
    { count: 32, required: [11], maxRuns: 6 },
    { count: 32, required: [17, 19], maxRuns: 8 },
    { count: 32, required: [1, 30], maxRuns: 15 },
    { count: 32, required: [2, 15, 30], maxRuns: 21 },
  ])('finds $required out of $count in $maxRuns runs', ({ count, required, maxRuns }) => {
    const { ids, runs } = minimize(count, required);
    expect(ids).toEqual(required);
    expect(runs).toBeLessThanOrEqual(maxRuns);
  });

  it('first tries the fault that preceded a crash', () => {
    expect(minimize(32, [31], true)).toEqual({ ids: [31], runs: 1 });
  });
});
