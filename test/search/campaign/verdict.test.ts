import { describe, expect, it } from 'vitest';

import { listExperimentCoverage } from '../../../src/search/campaign/experiment-tally.ts';
import { listGoals, measureGoals } from '../../../src/search/campaign/goal-tally.ts';
import { listOmittedSeeds } from '../../../src/search/campaign/omissions.ts';
import { listPlanCoverage } from '../../../src/search/campaign/plan-tally.ts';
import { DEFAULT_PLAN } from '../../../src/search/campaign/seed-runner.ts';
import { countMarks, evaluateCampaign } from '../../../src/search/campaign/verdict.ts';
import { runStore, toScript } from '../../scenario/checks/scripted-store.ts';
import { createBucket, createResult } from './results.ts';

const evaluate = (parts: object, requireCoverage = false) =>
  evaluateCampaign(createResult(parts), requireCoverage);

/** Returns the verdict, the passed, failed and inconclusive runs, and the outcome of `safe`. */
function summarize(parts: object): string {
  const { verdict, counts, reasons, scenarios } = evaluate(parts);
  expect(reasons.length === 0).toBe(verdict === 'passed');
  const outcome = scenarios[0]!.properties.find(({ name }) => name === 'safe')?.outcome;
  return `${verdict} ${counts.passed}/${counts.failed}/${counts.inconclusive} ${outcome}`;
}

const RUN = { scenario: 's', seed: '1', name: 'safe', message: 'stopped' };
const withVerdicts = (safe: object, others = {}) => ({ verdicts: { 's/safe': safe, ...others } });
const FAILED = {
  passed: 9,
  failed: 1,
  buckets: { one: createBucket() },
  ...withVerdicts({ holds: 9, violated: 1 }),
};
const UNDECIDED = { passed: 9, inconclusive: 1, ...withVerdicts({ holds: 9, inconclusive: 1 }) };
const ERROR = { errorCount: 1, errors: [RUN] };
const OUT_OF_MEMORY = { passed: 9, inconclusive: 1, outOfMemory: { runs: 1, first: [RUN] } };
const withGap = (name: string, tested: number) => ({
  aspects: { [name]: { tested, untested: 10 - tested, example: { seed: '1', reason: 'none' } } },
});

it.each([
  ['nothing', {}, 'passed 10/0/0 passed'],
  ['a violation', FAILED, 'violated 9/1/0 failed'],
  ['a divergence', { ...FAILED, divergenceCount: 1 }, 'nondeterministic 9/1/0 failed'],
  ['a violation and an error', { ...FAILED, ...ERROR }, 'violated 9/1/0 failed'],
  ['an error', { ...UNDECIDED, ...ERROR }, 'error 9/0/1 inconclusive'],
  ['an undecided run', UNDECIDED, 'inconclusive 9/0/1 inconclusive'],
  [
    'a feature that is not simulated',
    { ...UNDECIDED, unsupported: [{ ...RUN, runs: 1 }] },
    'inconclusive 9/0/1 inconclusive',
  ],
  ['a run out of memory', OUT_OF_MEMORY, 'inconclusive 9/0/1 passed'],
  ['no run', { runs: 0, passed: 0, verdicts: {} }, 'inconclusive 0/0/0 undefined'],
  ['no request', { operations: {} }, 'inconclusive 10/0/0 passed'],
  [
    'a known failure',
    { known: FAILED.buckets, verdicts: FAILED.verdicts },
    'passed 10/0/0 skipped',
  ],
  ['a skipped property', withVerdicts({ notJudged: 10 }), 'passed 10/0/0 skipped'],
  ['one checked run', withVerdicts({ holds: 1, notJudged: 9 }), 'passed 10/0/0 passed'],
  [
    'a check that was cut short',
    withVerdicts({ holds: 9, inconclusive: 1, cutShort: 1 }),
    'passed 10/0/0 skipped',
  ],
  [
    'a property that one run exercised',
    { vacuous: 9, ...withVerdicts({ holds: 1, vacuous: 9 }) },
    'passed 10/0/0 passed',
  ],
  [
    'a property that no run exercised',
    { vacuous: 10, ...withVerdicts({ vacuous: 10 }) },
    'inconclusive 0/0/10 inconclusive',
  ],
  [
    'a violation beside an unexercised property',
    { ...FAILED, vacuous: 9, verdicts: { ...FAILED.verdicts, 's/other': { vacuous: 10 } } },
    'violated 9/1/0 failed',
  ],
  ['an aspect that one run tested', withGap('s/linearizable/results', 1), 'passed 10/0/0 passed'],
  [
    'an aspect that no run tested',
    { vacuous: 4, ...withGap('s/linearizable/results', 0) },
    'inconclusive 6/0/4 passed',
  ],
  [
    'a check that every run skipped',
    withGap('s/requests-recover', 0),
    'inconclusive 0/0/10 passed',
  ],
  [
    'such a check after a violation',
    { ...FAILED, ...withGap('s/requests-recover', 0) },
    'violated 9/1/0 failed',
  ],
  [
    'a planted bug that only known failures show',
    { known: FAILED.buckets, ...withVerdicts({ violated: 10 }, { 's/bug-acts': { vacuous: 9 } }) },
    'passed 10/0/0 skipped',
  ],
])('a campaign with %s', (_, tally, summary) => {
  expect(summarize({ tally })).toBe(summary);
});

it('is an error if the state file could not be written', () => {
  expect(summarize({ stateError: 'ENOSPC' })).toBe('error 10/0/0 passed');
});

const selectRuns = (...runs: number[]) => ({ plans: [{ scenario: 's', faultPoints: 2, runs }] });

describe('a violation that the scenario expects', () => {
  const LIMIT = withVerdicts({ holds: 9 }, { 's/fully-simulated': { inconclusive: 1 } });

  it.each([
    ['is missing', {}, 'violated 0/10/0 failed'],
    ['occurs', { tally: withVerdicts({ holds: 9, violated: 1 }) }, 'passed 10/0/0 passed'],
    [
      'is missing from a whole selection',
      { selection: selectRuns(1, 2) },
      'violated 0/10/0 failed',
    ],
    ['may be outside the selection', { selection: selectRuns(1) }, 'passed 10/0/0 passed'],
    ['may need more memory', { tally: OUT_OF_MEMORY }, 'inconclusive 9/0/1 passed'],
    ['may follow a limit', { tally: { ...UNDECIDED, ...LIMIT } }, 'inconclusive 9/0/1 passed'],
    ['may follow the first failure', { tally: ERROR, ended: 'bail' }, 'error 10/0/0 passed'],
    ['needs ordinary runs', { tally: { experimentRuns: 10 } }, 'passed 10/0/0 passed'],
    ['may be in a missing shard', { omissions: [{ kind: 'shard' }] }, 'inconclusive 10/0/0 passed'],
    ['may be in a missing seed', { omissions: [{ kind: 'seed' }] }, 'inconclusive 10/0/0 passed'],
    [
      'is missing within the time limit',
      { omissions: [{ kind: 'seed', isIntended: true }] },
      'violated 0/10/0 failed',
    ],
    [
      'was cut short in every run',
      { tally: withVerdicts({ inconclusive: 10, cutShort: 10 }) },
      'violated 0/10/0 failed',
    ],
    [
      'is missing beside another failure',
      { tally: { ...FAILED, ...withVerdicts({ holds: 10 }) } },
      'violated 0/10/0 failed',
    ],
  ])('%s', (_, parts, summary) => {
    expect(summarize({ ...parts, document: { properties: { safe: 'violated' } } })).toBe(summary);
  });
});

describe('work that did not run', () => {
  it.each([
    ['complete', 5, 'passed'],
    ['interrupted', 0, 'passed'],
    ['interrupted', 5, 'inconclusive'],
    ['interrupted', Infinity, 'inconclusive'],
    ['state-file', 5, 'inconclusive'],
    ['time', 5, 'passed'],
    ['time', Infinity, 'passed'],
    ['bail', 5, 'passed'],
  ] as const)('after the end "%s", with %d seeds left: %s', (ended, left, verdict) => {
    const omissions = listOmittedSeeds('1..', ended, left);
    expect(evaluate({ ended, omissions }).verdict).toBe(verdict);
    const isListed = ended !== 'complete' && left === 5;
    expect(omissions.flatMap(({ count }) => count ?? [])).toEqual(isListed ? [5] : []);
  });

  it.each([
    [{}, 'inconclusive'],
    [{ header: { shard: '1/2' } }, 'passed'],
    [{ selection: selectRuns(1) }, 'passed'],
  ])('a scenario without runs, in %j: %s', (parts, verdict) => {
    const result = createResult(parts);
    const [subject] = result.subjects;
    const subjects = [subject, { ...subject, document: { ...subject!.document, name: 'other' } }];
    expect(evaluateCampaign({ ...result, subjects }, false)).toMatchObject({
      verdict,
      omissions: [{ kind: 'scenario', name: 'other' }],
    });
  });

  it.each([
    [0, 'passed'],
    [1, 'inconclusive'],
  ])('no run of %i selected ones: %s', (seedsAsked, verdict) => {
    const tally = { runs: 0, passed: 0, verdicts: {} };
    expect(evaluate({ tally, seedsAsked, selection: selectRuns() }).verdict).toBe(verdict);
  });

  it.each([
    [{ inconclusive: 10, cutShort: 10 }, 'inconclusive'],
    [{ inconclusive: 9, cutShort: 9, holds: 1 }, 'passed'],
  ])('a declared property with %j: %s', (counts, verdict) => {
    const document = { properties: { safe: 'holds' } };
    expect(evaluate({ tally: withVerdicts(counts), document }).verdict).toBe(verdict);
  });

  it('the rest of a plan is listed, but intended', () => {
    const progress = {
      finished: [
        [1, 3],
        [4, 5],
      ],
      covered: [
        [1, 2],
        [4, 5],
      ],
      sites: [[0, 1]],
    };
    const tally = { plans: { s: { runCount: 6, siteCount: 2, ...progress } } };
    expect(evaluate({ tally })).toMatchObject({ verdict: 'passed', omissions: [{ kind: 'plan' }] });
    expect(listPlanCoverage(tally)).toEqual([
      {
        scenario: 's',
        faultPoints: 6,
        covered: 2,
        notInjected: ['1.p2'],
        remaining: 3,
        remainingSeeds: '3..6',
        callSites: 2,
        coveredCallSites: 1,
      },
    ]);
    expect(listPlanCoverage(tally, selectRuns(4, 5))).toMatchObject([{ remainingSeeds: '2..2' }]);
    expect(evaluate({ tally, selection: selectRuns(1, 4) }).omissions).toEqual([]);
  });
});

describe('a goal of coverage', () => {
  const KILL = { kill: { drawn: 3, bit: 1 } };
  const withReads = (ok: number, okDuringFaults: number) => ({ read: { ok, okDuringFaults } });
  const withSingles = (finishedBatches: number) => ({
    smallRuns: {
      s: { titles: ['one'], singles: { 1: { batches: 2, finishedBatches } }, pairs: {} },
    },
  });
  const withGoal = (runs: number, chances: object) => ({
    goals: { s: { goal: runs } },
    goalChances: { s: { goal: { applicableRuns: 10, minRuns: 10, ...chances } } },
  });
  const MIX = { workload: { mix: { read: 1, write: 0 } } };

  it.each([
    ['an effective fault', { faults: KILL }, MIX, 0],
    ['a fault without an effect', { faults: { kill: { drawn: 3, bit: 0 } } }, MIX, 1],
    ['no success', { operations: withReads(0, 0) }, MIX, 1],
    ['no success of a step', {}, { script: [{ do: 'write' }] }, 1],
    ['no success during faults', { faults: KILL, operations: withReads(1, 0) }, MIX, 1],
    ['no faults', { operations: withReads(1, 0) }, MIX, 0],
    ['no response', { marks: { 'nothing-answered': 10 } }, MIX, 1],
    ['one response', { marks: { 'nothing-answered': 9 } }, MIX, 0],
    ['every single fault', { ...withSingles(2), operations: withReads(0, 0) }, MIX, 0],
    ['single faults left', withSingles(1), MIX, 1],
    ['a goal that was reached', withGoal(1, {}), MIX, 0],
    ['a goal that was missed', withGoal(0, {}), MIX, 1],
    ['an optional goal', withGoal(0, { isOptional: true }), MIX, 0],
    ['a goal that never applied', withGoal(0, { applicableRuns: 0 }), MIX, 0],
  ])('with %s decides only on request', (_, tally, document, count) => {
    expect(evaluate({ tally, document }).verdict).toBe('passed');
    const { verdict, missed } = evaluate({ tally, document }, true);
    expect([verdict, missed.length]).toEqual([count === 0 ? 'passed' : 'inconclusive', count]);
  });

  it.each([
    [{}, 'inconclusive 0/0/10 passed'],
    [{ minRuns: 11 }, 'passed 10/0/0 passed'],
    [{ isOptional: true }, 'passed 10/0/0 passed'],
  ])('that a suite misses with %j', (chances, summary) => {
    const document = { tags: ['swarm-suite'] };
    expect(summarize({ tally: withGoal(0, chances), document })).toBe(summary);
  });

  it('counts the marks that no run reached', () => {
    expect(countMarks(createResult())).toEqual([['leader', 0]]);
    expect(countMarks(createResult({ tally: { marks: { leader: 3 } } }))).toEqual([['leader', 3]]);
  });
});

describe('a check that needs experiments', () => {
  const CHECK = 'requests-atomic';
  const toRanges = (count: number) => (count === 0 ? [] : [[1, count + 1]]);
  const createTally = (planned: number, tried: number, covered: number, runs = 10) => ({
    runs,
    passed: runs,
    experimentRuns: tried,
    notCarriedOut: tried - covered,
    experiments: {
      s: {
        [CHECK]: { planned, finished: toRanges(tried), covered: toRanges(covered), routes: {} },
      },
    },
    verdicts: {
      ...(runs > tried && { 's/safe': { holds: runs - tried } }),
      ...(tried > 0 && {
        [`s/${CHECK}`]: { holds: covered || undefined, vacuous: tried - covered },
      }),
    },
  });
  const AUTO = { plan: { ...DEFAULT_PLAN, strategy: 'auto' } };
  const SHARD = { ...AUTO, header: { seeds: '1..10', shard: '1/2' } };
  const LATER = { ...AUTO, header: { seeds: '11..20', shard: null } };

  it.each([
    ['one was carried out', createTally(3, 2, 1), AUTO, 'passed', 9],
    ['none was planned', createTally(0, 0, 0), SHARD, 'inconclusive', 0],
    ['none could be carried out', createTally(3, 3, 0), SHARD, 'inconclusive', 0],
    ['none has run yet', createTally(3, 0, 0), AUTO, 'inconclusive', 0],
    ['other shards have the rest', createTally(3, 1, 0), SHARD, 'passed', 9],
    ['other seeds have them', createTally(3, 0, 0), LATER, 'passed', 10],
    ['nothing else ran', createTally(3, 1, 1, 1), AUTO, 'inconclusive', 1],
    ['nothing else ran in this shard', createTally(3, 1, 1, 1), SHARD, 'passed', 1],
    ['this shard has one in vain', createTally(3, 1, 0, 1), SHARD, 'inconclusive', 0],
    ['the strategy has none', {}, {}, 'passed', 10],
  ])('if %s', (_, tally, parts, verdict, passed) => {
    const document = { checks: { [CHECK]: true } };
    expect(evaluate({ tally, document, ...parts })).toMatchObject({ verdict, counts: { passed } });
  });

  it('names what is left', () => {
    const tally = createTally(4, 2, 1);
    tally.experiments.s[CHECK].routes = { 'GET /a': [1, 2], 'GET /b': [2, 3] };
    expect(listExperimentCoverage(tally)).toEqual([
      {
        scenario: 's',
        planned: 4,
        covered: 1,
        checks: [{ check: CHECK, planned: 4, covered: 1, uncoveredRoutes: ['GET /b'] }],
        notCarriedOut: ['1.e2'],
        remaining: 2,
        remainingSeeds: '3..4',
      },
    ]);
  });
});

describe('the goals of a run', () => {
  const FAULTY = { faults: { weights: { 'clock-step': 1 } } };

  it.each([
    [{ isReached: () => true, appliesTo: () => false }, FAULTY, [[1, 1, 20]]],
    [{ isReached: () => false, minRuns: 5 }, FAULTY, [[0, 1, 5]]],
    [{ isReached: () => false, appliesTo: () => false }, FAULTY, [[0, 0, 20]]],
    [{ isReached: () => false }, {}, []],
  ])('count only if it could have reached them: %#', (goal, keys, expected) => {
    const result = runStore({}, keys);
    const subject = { ...result.scenario.subject, goals: [{ name: 'goal', ...goal }] };
    const tally = measureGoals('s', { ...result, scenario: { ...result.scenario, subject } });
    expect(listGoals(tally).map((one) => [one.runs, one.applicableRuns, one.minRuns])).toEqual(
      expected,
    );
  });

  it.each([
    [undefined, 0],
    [{ type: 'ok', value: null }, 1],
  ])('include a sequential history that is not linearizable: %#', (stale, runs) => {
    const respond = ({ f }) => (f === 'read' ? stale : undefined);
    const keys = { ...toScript('c1 write x 1', 'c2 read x'), liveness: 'none' };
    const result = runStore({ respond, checks: { consistency: () => ['sequential'] } }, keys);
    const scenario = { ...result.scenario, suiteLevel: 'sequential', workload: {} };
    expect(listGoals(measureGoals('s', { ...result, scenario }))).toMatchObject([
      { runs, applicableRuns: 1, isOptional: true },
    ]);
  });
});
