// Each excuse applies to the correct code, names its cause, and does not hide planted bugs.
import { describe, expect, it } from 'vitest';

import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { findBySeed } from '../../support/find-seed.ts';
import { listSeeds } from '../../support/seeds.ts';
import { excusedOf, violatedOf } from '../run-text.ts';
import { listBugs, readBase, runBug, runControl, runExample } from './runs.ts';
import SEEDS from './seeds.json';
import { ROWS } from './table.ts';

it('every protocol that excuses violations has a row', () => {
  const excusing = Object.keys(PROTOCOLS).filter(
    (name) => PROTOCOLS[name]!.findExemption !== undefined,
  );
  expect(new Set(ROWS.map((row) => readBase(row).protocol))).toEqual(new Set(excusing));
});

describe.each(ROWS)('$name', (row) => {
  const { example, bugs: pinned } = SEEDS[row.name];
  const bugs = listBugs(row);

  it('excuses the correct code, and names the cause', () => {
    const result = findBySeed({ pinned: example, count: 40 }, (seed) => {
      const run = runExample(row, seed);
      return excusedOf(run).includes(row.excuses[0]!) ? run : undefined;
    })!;
    expect(violatedOf(result)).toEqual([]);
    expect(row.excuses).toEqual(expect.arrayContaining(excusedOf(result)));
    const { reasons, causes } = result.world.exemptions;
    expect([...causes]).toEqual([row.blames === 'fault' ? 'fault' : 'setting']);
    const fault = row.faults?.find(({ id }) => id === 'cause');
    for (const reason of reasons.values())
      if (row.blames === 'setting') expect(reason).not.toContain('fault');
      else expect(reason).toContain(`cause (${fault!['kind']})`);
  });

  it('raises no false alarm', () => {
    for (const seed of listSeeds(1)) {
      const violated = violatedOf(runExample(row, seed));
      expect(
        violated.filter((name) => row.excuses.includes(name)),
        `seed ${seed}`,
      ).toEqual([]);
    }
  });

  it('accounts for each bug in a property that it may excuse', () => {
    const known = [...Object.keys({ ...pinned, ...row.unfound }), ...(row.unpinned ?? [])];
    // Only its own script triggers a bug with `byScript`.
    const atRisk = bugs.filter(
      ({ caughtBy, setup }) =>
        setup?.byScript !== true && caughtBy.some((one) => row.excuses.includes(one)),
    );
    expect(atRisk.map(({ id }) => id).filter((id) => !known.includes(id))).toEqual([]);
  });

  it.each(bugs.filter(({ id }) => id in pinned))('does not hide $id', (bug) => {
    const found = findBySeed({ pinned: pinned[bug.id], count: 130 }, (seed) => {
      const caught = violatedOf(runBug(row, bug, seed)).filter((one) => bug.caughtBy.includes(one));
      if (caught.length === 0) return undefined;
      // The correct code passes with each pinned seed.
      const usual = seed === pinned[bug.id] ? [] : violatedOf(runControl(row, bug, seed));
      return caught.find((name) => !usual.includes(name));
    });
    expect(found).toBeDefined();
  });
});
