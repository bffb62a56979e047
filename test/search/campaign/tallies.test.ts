// Tests the tally of one run, and the verdict that a campaign derives from the sum.
import { describe, expect, it } from 'vitest';

import { REQUESTS_ATOMIC } from '../../../src/scenario/index.ts';
import { listCoverageGaps, mergeCoverage } from '../../../src/search/campaign/coverage-tally.ts';
import { listExemptions } from '../../../src/search/campaign/exemption-tally.ts';
import {
  countOrdinaryRuns,
  listExperimentCoverage,
  measureExperiments,
  mergeExperiments,
} from '../../../src/search/campaign/experiment-tally.ts';
import { addLimits } from '../../../src/search/campaign/limit-tally.ts';
import { listPlanCoverage } from '../../../src/search/campaign/plan-tally.ts';
import { listUnchecked, measureSkips } from '../../../src/search/campaign/skip-tally.ts';
import {
  addError,
  addOutOfMemory,
  addReport,
  addUndecided,
  emptyTally,
  hasFailure,
} from '../../../src/search/campaign/tally.ts';
import { runStore } from '../../scenario/checks/scripted-store.ts';

describe('a run', () => {
  const passing = runStore();
  const add = (fields: object, report = {}, tally = emptyTally()) => {
    const result = { ...passing, ...fields };
    const rest = { seed: '1', failures: [], marks: new Set(['m']), divergence: null, ...report };
    addReport(tally, 's', { result, ...rest });
    return tally;
  };
  const createProperty = (name: string, verdict: string, more = {}) => ({
    name,
    verdict,
    declared: 'holds',
    ...more,
  });

  it.each([
    [addError, { errorCount: 12, inconclusive: 0, errors: { length: 10 } }, true],
    [addUndecided, { errorCount: 0, inconclusive: 12, undecided: { length: 10 } }, false],
    [addOutOfMemory, { inconclusive: 12, outOfMemory: { runs: 12, first: { length: 10 } } }, false],
  ])('without a report is counted, and ten are kept: %#', (addRun, counts, isFailure) => {
    const tally = emptyTally();
    for (let seed = 1; seed <= 12; seed += 1) addRun(tally, { scenario: 's', seed: String(seed) });
    expect(tally).toMatchObject({ runs: 12, passed: 0, ...counts });
    expect(tally.scenarios!['s']).toMatchObject({ runs: 12, ...(!isFailure && { undecided: 12 }) });
    expect(hasFailure(tally)).toBe(isFailure);
  });

  it.each([
    ['holds', {}, [2, 0, 0], { holds: 2 }],
    ['holds', { notJudged: 'off' }, [2, 0, 0], { notJudged: 2 }],
    ['vacuous', {}, [2, 2, 0], { vacuous: 2 }],
    ['inconclusive', {}, [0, 0, 2], { inconclusive: 2 }],
  ])('with the verdict %s %j', (verdict, more, [passed, vacuous, inconclusive], counts) => {
    const properties = [createProperty('p', verdict, more)];
    const tally = add({ properties }, {}, add({ properties }));
    const { events, virtualUs } = passing;
    expect(tally).toMatchObject({ runs: 2, passed, vacuous, inconclusive, failed: 0, verified: 0 });
    expect([tally.events, tally.virtualUs]).toEqual([2 * events, 2 * virtualUs]);
    expect(tally.verdicts).toEqual({ 's/p': counts });
    expect(tally.undecided).toHaveLength(inconclusive);
    expect({ vacuous: 0, undecided: 0, ...tally.scenarios!['s'] }).toMatchObject({
      runs: 2,
      vacuous,
      undecided: inconclusive,
    });
  });

  it('counts its operations, faults and excuses', () => {
    const reasons = new Map([
      ['q', 'a lost disk'],
      ['p', 'a pause'],
    ]);
    const counts = { ok: 3, fail: 2, info: 1, okDuringFaults: 1 };
    const tally = add({
      world: Object.create(passing.world, {
        exemptions: { value: { reasons, causes: new Set(['fault']) } },
      }),
      operations: new Map(['read', 'write'].map((f) => [f, counts])),
      faults: [
        [[], 0],
        [['n1'], 0],
        [[], 2],
        [['n1'], 3],
      ].map(([targets, effect]) => ({ kind: 'kill', targets, effect })),
    });
    expect(tally.operations).toEqual({ read: counts, write: counts });
    expect(tally.faults).toEqual({ kill: { drawn: 4, began: 3, bit: 2, effect: 5 } });
    expect(tally.scenarios!['s']).toMatchObject({
      excused: 1,
      excusedByFaults: 1,
      operations: 6,
      faults: 2,
    });
    expect(listExemptions(tally)).toEqual([
      { scenario: 's', property: 'p', runs: 1, seed: '1', reason: 'a pause' },
      { scenario: 's', property: 'q', runs: 1, seed: '1', reason: 'a lost disk' },
    ]);
  });

  it.each([
    [true, 'holds', { 's/c': { holds: 1 } }, undefined],
    [false, 'holds', { 's/c': { vacuous: 1 } }, 1],
    [true, 'vacuous', { 's/c': { holds: 1 } }, undefined],
    [true, 'violated', { 's/c': { holds: 1 }, 's/p': { violated: 1 } }, undefined],
    [false, 'inconclusive', { 's/c': { vacuous: 1 }, 's/p': { inconclusive: 1 } }, undefined],
  ])(
    'that is an experiment (carried out: %s) beside a property that %s',
    (isCovered, verdict, ...rest) => {
      const own = createProperty('c', 'holds', isCovered ? {} : { notJudged: 'no overlap' });
      const tally = add({
        experiment: { experiment: { check: 'c' }, isCovered },
        properties: [own, createProperty('p', verdict)],
      });
      expect([tally.verdicts, tally.notCarriedOut]).toEqual(rest);
      expect([tally.marks, tally.operations, countOrdinaryRuns(tally)]).toEqual([{}, {}, 0]);
    },
  );
});

describe('a plan of experiments', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((route) => ({ route }));
  const PLAN = [
    { check: 'race', requests: [b, b] },
    { check: 'race', requests: [c, a] },
    { check: 'race', requests: [b, c] },
    { check: REQUESTS_ATOMIC, request: a },
    { check: REQUESTS_ATOMIC, request: b },
  ];
  const scenario = { experimentChecks: ['race', REQUESTS_ATOMIC] };
  const measure = (number: number, isCovered: boolean) => {
    const experiment =
      number === 0 ? undefined : { number, isCovered, experiment: PLAN[number - 1] };
    return measureExperiments('s', { experiments: PLAN, result: { scenario, experiment } });
  };
  const sum = (...runs: [number, boolean][]) => {
    const total = {};
    for (const run of runs) mergeExperiments(total, measure(...run));
    return total;
  };

  it('is known from a run that is no experiment', () => {
    const nothing = { finished: [], covered: [] };
    expect(measure(0, false)).toEqual({
      experiments: {
        s: {
          race: { planned: 3, ...nothing, routes: { a: [2], b: [1, 3], c: [2, 3] } },
          [REQUESTS_ATOMIC]: { planned: 2, ...nothing, routes: { a: [4], b: [5] } },
        },
      },
    });
  });

  it('lists what was covered, what was not carried out and what remains', () => {
    expect(listExperimentCoverage(sum([1, true], [4, false], [0, false]))).toEqual([
      {
        scenario: 's',
        planned: 5,
        covered: 1,
        checks: [
          { check: 'race', planned: 3, covered: 1, uncoveredRoutes: ['a', 'c'] },
          { check: REQUESTS_ATOMIC, planned: 2, covered: 0, uncoveredRoutes: ['a', 'b'] },
        ],
        notCarriedOut: ['1.e4'],
        remaining: 3,
        remainingSeeds: '2..5',
      },
    ]);
  });

  it.each([
    [[1], [], 0, null],
    [[1, 3], ['c'], 1, '3..3'],
  ])(
    'is limited to the selection %j',
    (experiments, uncoveredRoutes, remaining, remainingSeeds) => {
      const plans = [{ scenario: 'other' }, { scenario: 's', runs: [7], experiments }];
      expect(listExperimentCoverage(sum([1, true]), { plans })).toMatchObject([
        { checks: [{ uncoveredRoutes }, { uncoveredRoutes: [] }], remaining, remainingSeeds },
      ]);
    },
  );
});

it.each([
  [undefined, ['1.p2'], 3, '3..5'],
  [{ runs: [1, 4, 5] }, [], 2, '2..3'],
  [{ runs: [2, 4], experiments: [1] }, ['1.p2'], 1, '3..3'],
  [{ runs: [1] }, [], 0, null],
])('a plan of faults with the selection %j', (selected, notInjected, remaining, remainingSeeds) => {
  const s = { runCount: 5, siteCount: 4, finished: [[1, 3]], covered: [[1, 2]], sites: [[0, 1]] };
  const selection = selected && { plans: [{ scenario: 'other' }, { scenario: 's', ...selected }] };
  const sizes = { faultPoints: 5, covered: 1, callSites: 4, coveredCallSites: 1 };
  expect(listPlanCoverage({ plans: { s } }, selection)).toEqual([
    { scenario: 's', ...sizes, notInjected, remaining, remainingSeeds },
  ]);
});

it('a property has one gap, if no run tested one of its aspects', () => {
  const miss = (seed: string) => ({ tested: 0, untested: 1, example: { seed, reason: 'r' } });
  const hit = { tested: 1, untested: 0 };
  const total = {};
  for (const aspects of [
    { 's/coverage/b': miss('1'), 's/coverage/a': miss('10'), 's/coverage': hit, 's/p': miss('1') },
    { 's/coverage/a': miss('9'), 's/p': hit, 's/GET /a': miss('3'), 's/q': hit },
    { 's/coverage/a': miss('8'), 's/linearizable/results': miss('4'), 's/q': hit },
  ])
    mergeCoverage(total, { aspects });
  expect(listCoverageGaps(total)).toEqual([
    { name: 's/GET /a', runs: 1, seed: '3', reason: 'r' },
    { name: 's/coverage', runs: 3, seed: '8', reason: 'r' },
    { name: 's/linearizable', runs: 1, seed: '4', reason: 'r' },
  ]);
});

it.each([
  [{}, []],
  [{ tallies: { countsSkips: true } }, ['a', 'c']],
])('the subject %j has the unchecked properties %j', (subject, names) => {
  const properties = [
    { name: 'c', notJudged: 'off' },
    { name: 'b' },
    { name: 'a', notJudged: 'off' },
  ];
  expect(listUnchecked(measureSkips('s', { scenario: { subject }, properties }))).toEqual(
    names.map((property) => ({ scenario: 's', property, reason: 'off' })),
  );
});

it('limits are counted with their first run, and 20 of each kind are kept', () => {
  const tally = {};
  const names = Array.from({ length: 21 }, (_, index) => String(10 + index));
  const unsupported = names.map((feature) => ({ feature }));
  const notes = [{ kind: 'b', message: '' }, ...names.map((message) => ({ kind: 'a', message }))];
  for (const [scenario, seed] of ['t1', 's3', 's2', 's4', 'u1']) {
    addLimits(tally, scenario, seed, { unsupported, notes: [] });
    addLimits(tally, scenario, seed, { unsupported: [], notes });
  }
  const first = { runs: 5, scenario: 's', seed: '2' };
  expect(tally).toEqual({
    unsupported: unsupported.slice(0, 20).map((use) => ({ ...use, ...first })),
    notes: [...notes.slice(1, 21), notes[0]].map((note) => ({ ...note, ...first })),
  });
});
