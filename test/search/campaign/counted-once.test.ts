// Each seed runs once and counts once, whatever splits, stops or resumes a campaign.
import {
  appendFileSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, describe, expect, it } from 'vitest';

import { serializeCampaign } from '../../../src/report/campaign/campaign-json.ts';
import { CampaignState, readTally } from '../../../src/search/campaign/campaign-state.ts';
import { runCampaign } from '../../../src/search/campaign/campaign.ts';
import { limitToSelection, listSelectedRuns } from '../../../src/search/campaign/changed-runs.ts';
import { mergeShards, parseShardResult } from '../../../src/search/campaign/merge.ts';
import {
  measureExperimentPlan,
  nameRunExperimentsFirst,
} from '../../../src/search/strategies/auto.ts';
import { getStrategy, resolveStrategy } from '../../../src/search/strategies/catalogue.ts';
import { limitToPlans, requirePlans } from '../../../src/search/strategies/whole-plan.ts';
import {
  CampaignError,
  listedSeeds,
  parseSeedLines,
  parseSeeds,
} from '../../../src/search/campaign/seeds.ts';
import { listBatches } from '../../../src/search/campaign/small-run-batches.ts';
import { StateLock } from '../../../src/search/campaign/state-lock.ts';
import { emptyTally, mergeTally } from '../../../src/search/campaign/tally.ts';
import { evaluateCampaign } from '../../../src/search/campaign/verdict.ts';
import { takeFingerprint } from '../../../src/sim/guard/host-inputs.ts';
import { createStoreSubject } from '../../scenario/checks/scripted-store.ts';
import { toySubject } from '../toy-subject.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-campaign-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const FAULT = 'faults: [{ at: 5ms, for: 10ms, kind: isolate, target: c1 }]';
const createSubject = (...lines: string[]) =>
  toySubject(['duration: 80ms', 'workload: { mix: { read: 1, write: 1 }, think: 10ms }', ...lines]);
const run = (subject, options = {}) =>
  runCampaign({ subjects: [subject], seeds: parseSeeds('4'), workers: 0, ...options });
const list = ({ count, at }) => Array.from({ length: count }, (_, index) => at(index));
const range = (length: number) => Array.from({ length }, (_, index) => index + 1);

describe('a campaign', () => {
  it('sums its runs', async () => {
    const { tally, seedsDone } = await run(createSubject(FAULT), { plan: { verifyPercent: 100 } });
    expect(seedsDone).toBe(4);
    expect(tally).toMatchObject({
      runs: 4,
      passed: 4,
      verified: 4,
      marks: { leader: 4 },
      faults: { isolate: { drawn: 4, began: 4 } },
      verdicts: { 'toy-run/linearizable': { holds: 4 } },
      scenarios: { 'toy-run': { runs: 4, excused: 0, faults: tally.faults['isolate']!.bit } },
    });
  });

  it.each([
    ['bug: counts', 'violated', 'failed'],
    ['maxEvents: 20', 'inconclusive', 'inconclusive'],
  ])('with %s is %s', async (line, verdict, counter) => {
    const result = await run(createSubject(line));
    expect(evaluateCampaign(result, false).verdict).toBe(verdict);
    expect(result.tally).toMatchObject({ runs: 4, passed: 0, [counter]: 4 });
    const stopped = await run(createSubject(line), { bail: true });
    expect([stopped.ended, stopped.tally.runs]).toEqual(
      verdict === 'inconclusive' ? ['complete', 4] : ['bail', 1],
    );
  });

  it.each([
    [100, 'nondeterministic'],
    [0, 'passed'],
  ])('that repeats %i percent of the runs of leaky code is %s', async (verifyPercent, verdict) => {
    let count = 0;
    const respond = ({ f }) => (f === 'ping' ? { type: 'ok', value: count++ } : undefined);
    const workload = { mix: { ping: 1 }, think: '30ms' };
    const subject = createStoreSubject({ respond, checks: { model: null } }, { workload });
    const result = await run(subject, { plan: { verifyPercent } });
    expect(evaluateCampaign(result, false).verdict).toBe(verdict);
  });

  it('whose checks throw is an error', async () => {
    const checkRun = () => {
      throw new Error('broken check');
    };
    const result = await run(createStoreSubject({ checks: { checkRun } }), { bail: true });
    expect(evaluateCampaign(result, false).verdict).toBe('error');
    expect(result.tally).toMatchObject({ runs: 1, passed: 0, errorCount: 1 });
  });

  it('does not pass if it is interrupted', async () => {
    const result = await run(createSubject(), { signal: AbortSignal.abort() });
    expect([result.ended, evaluateCampaign(result, false).verdict]).toEqual([
      'interrupted',
      'inconclusive',
    ]);
  });

  it('rejects two scenarios with one name, and none', async () => {
    for (const subjects of [[], [createSubject(), createSubject()]])
      await expect(run(null, { subjects })).rejects.toThrow(CampaignError);
  });

  it('rejects an option or a plan that would test nothing', async () => {
    const subject = createSubject();
    await expect(run(subject, { plan: { errorHandlers: true } })).rejects.toThrow(CampaignError);
    expect(() =>
      requirePlans([subject, subject], [3, 0], getStrategy('systematic').wholePlan),
    ).toThrow(CampaignError);
  });

  it('resumes to the same tally, but not with other options', async () => {
    const [subject, stateFile] = [createSubject('bug: counts'), join(folder, 'resumed.jsonl')];
    await run(subject, { stateFile, bail: true });
    appendFileSync(stateFile, '{"ranges": [[1,');
    const resume = { stateFile, resume: true };
    for (const other of [{ seeds: parseSeeds('5') }, { plan: { invariants: false } }])
      await expect(run(subject, { ...resume, ...other })).rejects.toThrow(CampaignError);
    const { tally, resumed, hasUnknownInputs } = await run(subject, resume);
    expect([resumed, hasUnknownInputs]).toEqual([1, false]);
    expect(tally).toEqual((await run(subject)).tally);
    expect((await run(subject, { ...resume, version: 'next' })).hasUnknownInputs).toBe(true);
  });
});

describe('shards', async () => {
  const subject = createSubject('bug: counts', FAULT);
  const toShard = (result, fields = {}) => ({
    file: String(result.header.shard),
    result: parseShardResult(
      JSON.stringify({ ...serializeCampaign(result, false), ...fields }),
      '',
    ),
  });
  const results = [];
  for (const index of [1, 2]) results.push(await run(subject, { shard: { index, of: 2 } }));
  const merge = (fields: object, first = {}) =>
    mergeShards([toShard(results[0], first), toShard(results[1], fields)]);

  it('add up to the whole campaign', async () => {
    const { tally } = await run(subject);
    expect(merge({})).toMatchObject({ tally, omissions: [], seedsDone: 4, ended: 'complete' });
  });

  it('can be merged in steps', () => {
    const [first, second] = results.map((result) => toShard(result));
    const partial = toShard(mergeShards([first], ['cut-off.json']));
    expect(mergeShards([partial, second])).toMatchObject({ omissions: [], seedsDone: 4 });
    expect(mergeShards([partial]).omissions).toMatchObject([{ name: '2/2' }, { kind: 'file' }]);
    expect(() => mergeShards([partial, first])).toThrow('shard 1/2');
    const other = toShard(results[1], { shardedSeeds: '1..5' });
    expect(() => mergeShards([partial, other])).toThrow('different seeds');
  });

  it('of lists overlap if they share a seed', async () => {
    const runList = async (text: string, shard?: object) =>
      toShard(
        await run(subject, { seeds: parseSeedLines(text.replaceAll(' ', '\n'), 'a'), shard }),
      );
    const [odd, other, even] = [await runList('1 5 1'), await runList('7 5'), await runList('2')];
    const merged = toShard(mergeShards([odd, even]));
    expect(merged.result.tally.runs).toBe(3);
    expect(() => mergeShards([merged, other])).toThrow('seed 5');
    for (const seedRange of ['2..3', '1..'])
      expect(() => mergeShards([even, toShard(results[0], { seedRange })])).toThrow('seed 2');
    const halves = [];
    for (const index of [1, 2]) halves.push(await runList('1 9 4 6', { index, of: 2 }));
    expect(mergeShards(halves).omissions).toEqual([]);
  });

  it('keep the runs that --changed selected', () => {
    const changed = { revision: 'main', commit: 'abc', plans: [] };
    expect(merge({ changed }, { changed }).selection).toEqual(changed);
    expect(merge({})).not.toHaveProperty('selection');
  });

  it.each([
    [{ digest: 'other' }],
    [{ shard: '1/2' }],
    [{ shard: '2/3' }],
    [{ seedRange: '2..3' }],
    [{ seedRange: '0..1' }],
    [{ shardedSeeds: '1..5' }],
    [{ inputs: { 'content a.js': '1' } }, { inputs: { 'content a.js': '2' } }],
  ])('are rejected with %j', (fields, first) => {
    expect(() => merge(fields, first)).toThrow(CampaignError);
  });

  it.each([
    [{ notRun: [{ kind: 'test', name: 't', reason: '' }] }, ['test']],
    [{ notRun: [{ kind: 'plan', name: 'p', reason: '' }] }, []],
    [{ format: 'splitbrain-fuzz/1', notRun: undefined, ended: 'interrupted' }, ['seed']],
    [{ format: 'splitbrain-fuzz/1', notRun: undefined, missing: ['3/3'] }, ['shard']],
    [{ ended: 'time', tally: emptyTally() }, ['seed']],
    [{ ended: 'time' }, []],
  ])('keep what one left out: %#', (fields, kinds) => {
    expect(merge(fields).omissions!.map(({ kind }) => kind)).toEqual(kinds);
  });

  it('name a missing shard, an unreadable file and code of unknown origin', () => {
    expect(mergeShards([toShard(results[1])], ['a.json']).omissions).toMatchObject([
      { kind: 'shard', name: '1/2' },
      { kind: 'file', name: 'a.json' },
    ]);
    const inputs = { inputs: { 'content a.js': '1' } };
    const merged = [merge({}), merge(inputs, inputs), merge(inputs), merge({ splitbrain: 'next' })];
    expect(merged.map(({ hasUnknownInputs = false }) => hasUnknownInputs)).toEqual([
      false,
      false,
      true,
      true,
    ]);
  });
});

it('every part of a tally adds up, in any order', () => {
  const createPart = (n: number) => {
    const [seed, own] = [String(8 + n), [[n, n + 1]]];
    const example = { scenario: 's', seed, runs: n };
    const stage = { 1: { batches: 9, finishedBatches: n } };
    return {
      ...emptyTally(),
      errorCount: n,
      notCarriedOut: n,
      experimentRuns: n,
      outOfMemory: { runs: n, first: [example] },
      exemptions: { 's/p': { ...example, property: 'p' } },
      unsupported: [{ ...example, feature: 'fork' }],
      notes: [{ ...example, kind: 'k', message: 'm' }],
      aspects: { 's/p': { tested: n, untested: n, example: { seed } } },
      requests: { responses: { '2xx': n }, unanswered: n, failedConnections: n },
      branchRuns: n,
      branches: { 'a.js': { '1:1:if': { runs: n, priority: 1, first: { scenario: 's', seed } } } },
      goals: { s: { g: n } },
      goalChances: { s: { g: { applicableRuns: n, minRuns: n } } },
      plans: { s: { runCount: 9, finished: own, covered: own, sites: own } },
      experiments: { s: { c: { planned: 9, finished: own, covered: own } } },
      smallRuns: {
        s: {
          titles: n === 1 ? ['one'] : [],
          singles: stage,
          pairs: stage,
          runs: { singles: n, pairs: n, samples: n, beyondBounds: n, tooLong: n },
          maxSampledFaults: n,
          coveredFaults: [],
          unenumeratedFaults: [],
          omittedFaults: [`f${n}`],
        },
      },
    };
  };
  const [first, both] = [{ seed: '9', runs: 3 }, [[1, 3]]];
  const stage = { 1: { batches: 9, finishedBatches: 3 } };
  for (const order of [
    [1, 2],
    [2, 1],
  ]) {
    const total = emptyTally();
    for (const n of order) mergeTally(total, createPart(n));
    expect(total).toMatchObject({
      errorCount: 3,
      notCarriedOut: 3,
      experimentRuns: 3,
      outOfMemory: { runs: 3, first: { length: 2 } },
      exemptions: { 's/p': first },
      unsupported: [first],
      notes: [first],
      aspects: { 's/p': { tested: 3, untested: 3, example: { seed: '9' } } },
      requests: { responses: { '2xx': 3 }, unanswered: 3, failedConnections: 3 },
      branchRuns: 3,
      branches: { 'a.js': { '1:1:if': { runs: 3, first: { seed: '9' } } } },
      goals: { s: { g: 3 } },
      goalChances: { s: { g: { applicableRuns: 3, minRuns: 2 } } },
      plans: { s: { runCount: 9, finished: both, covered: both, sites: both } },
      experiments: { s: { c: { planned: 9, finished: both, covered: both } } },
      smallRuns: {
        s: {
          titles: ['one'],
          singles: stage,
          pairs: stage,
          runs: { singles: 3, pairs: 3, samples: 3, beyondBounds: 3, tooLong: 3 },
          maxSampledFaults: 2,
          omittedFaults: ['f1', 'f2'],
        },
      },
    });
  }
});

describe('a state file', () => {
  const HEADER = { format: 'splitbrain-campaign/2', digest: 'd', seeds: '1..9', shard: null };
  const toLine = (from: number, to: number) => ({
    ranges: [[from, to]],
    tally: { ...emptyTally(), runs: to - from },
  });
  const write = (name: string, ...rows: unknown[]): string => {
    const lines = rows.map((row) => (typeof row === 'string' ? row : JSON.stringify(row)));
    writeFileSync(join(folder, name), `${lines.join('\n')}\n`);
    return join(folder, name);
  };

  it.each([
    ['adjacent lines', [HEADER, toLine(0, 2), toLine(2, 5)], 5],
    ['overlapping lines', [HEADER, toLine(0, 2), toLine(1, 5)], 2],
    ['a torn last line', [HEADER, toLine(0, 2), '{"ran'], 2],
    ['a damaged line', [HEADER, '{"ran', toLine(0, 2)], undefined],
    ['no header', [toLine(0, 2)], undefined],
  ])('with %s', (_, rows, runs) => {
    expect(readTally(write('lines.jsonl', ...rows))?.runs).toBe(runs);
  });

  it('is not resumed after the code has changed', () => {
    const [path, code] = [join(folder, 'inputs.jsonl'), write('code.js', 'one')];
    const header = { ...HEADER, inputBase: folder };
    const state = new CampaignState(path, header, false);
    state.open();
    const fingerprint = takeFingerprint('content', code);
    state.add(0, 1, emptyTally(), [{ kind: 'content', path: code, fingerprint }]);
    state.flush();
    expect(new CampaignState(path, header, true)).toMatchObject({
      hasUnknownInputs: false,
      done: { size: 1 },
    });
    write('code.js', 'another');
    expect(() => new CampaignState(path, header, true)).toThrow(CampaignError);
  });

  it('has one writer at a time', () => {
    const path = join(folder, 'locked.jsonl');
    const lock = StateLock.take(path)!;
    const owner = JSON.parse(readFileSync(`${path}.lock`, 'utf8'));
    expect(() => StateLock.take(path)).toThrow(CampaignError);
    lock.release();
    const canTake = (fields: object, ageSeconds = 0): boolean => {
      const time = Date.now() / 1000 - ageSeconds;
      utimesSync(write('locked.jsonl.lock', { ...owner, ...fields }), time, time);
      try {
        StateLock.take(path)!.release();
        return true;
      } catch (error) {
        if (error instanceof CampaignError) return false;
        throw error;
      }
    };
    const remote = { host: `not-${hostname()}` };
    const reused = { pid: process.ppid, started: 'earlier' };
    expect([canTake({}), canTake(reused), canTake(remote), canTake(remote, 600)]).toEqual([
      true,
      true,
      false,
      true,
    ]);
  });
});

describe('the numbers of runs', () => {
  it.each([
    [0, []],
    [3, []],
    [0, ['a', 'a']],
    [1, ['a', 'a', 'a', 'b', 'b']],
    [6, ['a', 'b']],
  ])('name each of %i planned runs, the experiments %j and each seed once', (planned, checks) => {
    const lengths = measureExperimentPlan(checks.map((check) => ({ check })));
    const expected = [
      ...range(planned).map((number) => `1.p${number}`),
      ...range(checks.length).map((number) => `1.e${number}`),
      ...range(20 - planned - checks.length).map(String),
    ];
    const subjectPlans = {
      subject: createSubject(),
      getScenario: () => ({ nemesis: { isAuto: true }, experimentChecks: [] }),
      getPlan: () => ({ runCount: planned }),
      listExperiments: () => checks.map((check) => ({ check })),
    };
    const name = (strategy: string, seed: number) =>
      getStrategy(strategy).nameRun!(subjectPlans, String(seed));
    const names = range(20).map((seed) =>
      nameRunExperimentsFirst(lengths, () => planned, `${seed}`),
    );
    expect(names.toSorted()).toEqual(expected.toSorted());
    expect(
      range(20)
        .map((seed) => name('auto', seed))
        .sort(),
    ).toEqual(expected.toSorted());
    const leading = [...new Set(checks)].map((check) => `1.e${checks.indexOf(check) + 1}`);
    expect(names.slice(0, leading.length + 1)).toEqual([...leading, '1']);
    const plans = ['systematic', 'experiments'].flatMap((strategy) =>
      range(9).flatMap((seed) => name(strategy, seed) ?? []),
    );
    expect(plans).toEqual(expected.slice(0, planned + checks.length));
  });

  it('are cut to the longest plan', () => {
    const cut = (text: string) =>
      list(limitToPlans(parseSeeds(text), [2, 4], getStrategy('systematic').wholePlan));
    expect([cut('2..3'), cut('4..9')]).toEqual([['2', '3'], ['4']]);
    expect(() => cut('5..9')).toThrow(CampaignError);
  });

  it.each([1, 2, 5])('of a selection and of batches are split among %i shards', (of) => {
    const plan = { runs: [2, 7], experiments: [4] };
    expect(listSelectedRuns(plan)).toEqual(['1.p2', '1.e4', '1.p7']);
    const split = (select) => range(of).flatMap((index) => list(select({ index, of })).map(Number));
    const selection = { plans: [{ runs: [] }, plan] };
    expect(split((shard) => limitToSelection(parseSeeds('9'), selection, shard))).toEqual(range(3));
    for (const last of [1, 8, 21, 47])
      expect(split((shard) => listBatches(last, shard)).sort((a, b) => a - b)).toEqual(range(last));
  });

  it.each([
    [{}, {}, parseSeeds('9'), 'random'],
    [{}, { nemesis: 'auto' }, parseSeeds('9'), 'auto'],
    [{}, { checks: { 'requests-atomic': true } }, parseSeeds('9'), 'auto'],
    [{ swarm: true }, { nemesis: 'auto' }, parseSeeds('9'), 'random'],
    [{}, { nemesis: 'auto' }, listedSeeds(['a'], 'a'), 'random'],
    [{ strategy: 'random' }, { nemesis: 'auto' }, parseSeeds('9'), 'random'],
    [{ strategy: 'systematic', swarm: true }, {}, parseSeeds('9'), 'systematic'],
    [{ strategy: 'systematic' }, {}, listedSeeds(['a'], 'a'), null],
    [{ strategy: 'systematic' }, { experiment: {} }, parseSeeds('9'), null],
    [{ strategy: 'experiments' }, {}, parseSeeds('9'), null],
  ])('follow from the plan %j and the scenario %j: %#', (plan, keys, seeds, strategy) => {
    const subject = createSubject();
    const resolve = () =>
      resolveStrategy(plan, [{ ...subject, document: { ...subject.document, ...keys } }], seeds);
    if (strategy === null) expect(resolve).toThrow(CampaignError);
    else expect(resolve()).toBe(strategy);
  });
});
