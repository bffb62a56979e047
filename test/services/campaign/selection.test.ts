// A changed file selects the runs that it can affect, or else all of them.
import { fileURLToPath } from 'node:url';

import { beforeAll, describe, expect, it } from 'vitest';

import { limitToSelection, selectChangedRuns } from '../../../src/search/campaign/changed-runs.ts';
import { CampaignError, compileDocument, parseSeeds } from '../../../src/search/index.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { defineOrders } from '../planned-runs/support.ts';

describe('a service with one file', () => {
  const root = fileURLToPath(new URL('../planned-runs/programs/', import.meta.url));
  let select;
  beforeAll(async () => {
    const subject = await defineOrders({ checks: { 'requests-atomic': true }, duration: '1s' });
    const scenario = compileDocument(subject);
    select = (file) =>
      onNextMacrotask(() => selectChangedRuns(subject, scenario, { root, files: [file] }));
  });

  it.each([
    [{ path: 'orders.cjs' }, ['orders.cjs'], []],
    [{ path: 'orders.cjs', renamedFrom: 'old.cjs' }, ['orders.cjs'], []],
    [{ path: 'orders.cjs', renamedFrom: 'old.ts' }, ['orders.cjs'], ['old.ts']],
    [{ path: 'unknown.cjs', isUntracked: true }, [], ['unknown.cjs']],
    [{ path: 'package-lock.json', isUntracked: true }, [], ['package-lock.json']],
    [{ path: 'orders.test.cjs' }, [], []],
  ])('attributes %j to %j, but not %j', async (file, attributed, unattributed) => {
    const plan = await select(file);
    const selects = attributed.length + unattributed.length > 0;
    expect(plan).toMatchObject({ attributed, unattributed });
    expect([plan.runs.length > 0, plan.experiments[0]]).toEqual([selects, selects ? 1 : undefined]);
    if (unattributed.length > 0)
      expect([plan.runs.length, plan.experiments.length]).toEqual([
        plan.faultPoints,
        plan.experimentCount,
      ]);
  });
});

describe('a selection of three runs', () => {
  const selection = { plans: [{ runs: [4] }, { runs: [2, 9], experiments: [5] }] };
  const limit = (seeds: string) => limitToSelection(parseSeeds(seeds), selection, null);

  it.each([
    ['1..2', '1..2'],
    ['2..9', '2..3'],
    ['3..9', '3..3'],
  ])('limits the seeds %s to %s', (seeds, limited) => {
    expect(limit(seeds).text).toBe(limited);
  });

  it.each(['0..2', '4..9'])('rejects the seeds %s', (seeds) => {
    expect(() => limit(seeds)).toThrow(CampaignError);
  });
});
