import { describe, expect, test } from 'vitest';
import { checkAll } from '../../../../src/checker/consistency/lattice/check-all.ts';
import {
  CONSISTENCIES,
  findConsistency,
  LEVEL_TABLE,
} from '../../../../src/checker/consistency/lattice/consistency.ts';
import {
  applyImplications,
  LatticeContradiction,
} from '../../../../src/checker/consistency/lattice/implications.ts';
import {
  createNoOrderAnomaly,
  VerdictFactory,
} from '../../../../src/checker/consistency/lattice/verdict-factory.ts';
import { fact } from '../../../../src/checker/verdict/fact.ts';
import { HistoryBuilder } from '../../../../src/history/history-builder.ts';
import type { History } from '../../../../src/history/history.ts';
import { matchMessage } from '../../../message.ts';
import { parseIntervals } from '../../intervals.ts';
import { scriptHistory, transactionHistory } from './scripted-history.ts';

const IMPLICATIONS = CONSISTENCIES.flatMap((level) =>
  LEVEL_TABLE[level].implies.map((weaker) => [level, weaker] as const),
);

describe('the hierarchy of consistency models', () => {
  test('reports a contradiction as an internal error that names both models', () => {
    const factory = new VerdictFactory(scriptHistory('c0 write x 1'), 'kv');
    const strong = factory.holds('linearizable', 'a mistake');
    const weak = factory.violated(
      'sequential',
      'search',
      { operations: [0], minimal: true },
      createNoOrderAnomaly(fact`one write`),
      [],
    );
    const verdicts = new Map(
      [strong, weak].map((verdict) => [verdict.consistency, verdict] as const),
    );
    expect(() => applyImplications(verdicts, factory)).toThrow(LatticeContradiction);
    expect(() => applyImplications(verdicts, factory)).toThrow(
      matchMessage('linearizable', 'sequential', 'by a mistake'),
    );
  });

  test('replaces an inconclusive verdict with one that another model implies', () => {
    const factory = new VerdictFactory(scriptHistory('c0 write x 1'), 'kv');
    const holds = applyImplications(
      new Map(
        [
          factory.holds('linearizable', 'zones'),
          factory.inconclusive('sequential', 'search', 'budget'),
        ].map((v) => [v.consistency, v] as const),
      ),
      factory,
    );
    expect(holds.get('sequential')).toMatchObject({
      verdict: 'holds',
      procedure: matchMessage('linearizable', 'zones'),
    });
    const violated = applyImplications(
      new Map(
        [
          factory.inconclusive('sequential', 'search', 'budget'),
          factory.violated(
            'causal-memory',
            'saturation',
            { operations: [0], minimal: true },
            createNoOrderAnomaly(fact`one write`),
            [],
          ),
        ].map((v) => [v.consistency, v] as const),
      ),
      factory,
    );
    expect(violated.get('sequential')).toMatchObject({
      verdict: 'violated',
      core: [0],
      summary: matchMessage('one write'),
      reason: undefined,
    });
  });

  test('has acyclic implications between known models', () => {
    const place = (name: (typeof CONSISTENCIES)[number]): number => CONSISTENCIES.indexOf(name);
    for (const [stronger, weaker] of IMPLICATIONS)
      expect(place(stronger)).toBeLessThan(place(weaker));
  });
});

describe('a model that cannot be checked gives the reason', () => {
  const listVerdicts = (history: History, options = {}) =>
    Object.fromEntries(
      checkAll(history, options).verdicts.map(({ consistency, verdict, reason }) => [
        consistency,
        `${verdict}: ${reason ?? ''}`,
      ]),
    );

  test('isolation levels on single operations, and operation-level models on transactions', () => {
    expect(listVerdicts(scriptHistory('c0 write x 1'))['serializable']).toEqual(
      matchMessage('transactions'),
    );
    const transactions = transactionHistory({ steps: [['append', 'x', 1]] });
    expect(listVerdicts(transactions)['pram']).toEqual(matchMessage('transactions'));
  });

  test('causal models on a queue, although sequential consistency is checked', () => {
    const queue = new HistoryBuilder();
    for (const [process, f, value] of [
      [0, 'enqueue', 1],
      [0, 'enqueue', 2],
      [1, 'dequeue', 2],
      [1, 'dequeue', 1],
    ] as const) {
      queue.invoke(process, f, undefined, f === 'enqueue' ? value : null);
      queue.complete(process, 'ok', value);
    }
    const verdicts = listVerdicts(queue.build(), { model: 'queue' });
    expect(verdicts['sequential']).toBe('violated: ');
    expect(verdicts['pram']).toEqual(matchMessage('queue'));
  });

  test('operations that match no model or several', () => {
    expect(listVerdicts(scriptHistory('c0 frobnicate x 1'))['linearizable']).toEqual(
      matchMessage('frobnicate'),
    );
    expect(listVerdicts(scriptHistory('c0 add x 1'))['sequential']).toEqual(matchMessage('add'));
    expect(() => checkAll(scriptHistory('c0 write x 1'), { model: 'nothing' })).toThrow(
      matchMessage('"nothing"'),
    );
  });

  test('causal models on a compare-and-set whose comparison failed', () => {
    const builder = new HistoryBuilder();
    builder.invoke(0, 'cas', 'x', [5, 6]);
    builder.complete(0, 'fail', [5, 6], NaN, 'compare');
    const verdicts = listVerdicts(builder.build());
    expect(verdicts['sequential']).toBe('holds: ');
    expect(verdicts['weak-causal']).toBe('holds: ');
    const [alone] = checkAll(builder.build(), {
      only: ['weak-causal'],
      independently: true,
    }).verdicts;
    expect(`${alone!.verdict}: ${alone!.reason!}`).toEqual(matchMessage(1, '#0'));
  });

  test('transactions that mix lists and registers', () => {
    const mixed = [{ steps: [['w', 'x', 1]] }, { steps: [['append', 'y', 1]] }] as const;
    expect(listVerdicts(transactionHistory(...mixed))['serializable']).toEqual(
      matchMessage('#1', '#0'),
    );
  });

  test('repeated values, when the budget for reads-from relations runs out', () => {
    const { verdicts } = checkAll(
      scriptHistory('c0 write x 1', 'c1 write x 1', 'c0 read x 1', 'c1 read x null'),
      { only: ['weak-causal', 'sequential'] },
    );
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(['violated', 'violated']);
    const repeated = checkAll(
      scriptHistory('c0 write x 1', 'c0 write x 2', 'c0 write x 1', 'c1 read x 2', 'c1 read x 1'),
      { only: ['weak-causal', 'sequential'] },
    );
    expect(repeated.verdicts.map(({ verdict }) => verdict)).toEqual(['holds', 'holds']);
    expect(repeated.verdicts[0]!.procedure).toEqual(matchMessage('search'));
    const budget = { memoryBudget: { pairingWork: 1 }, independently: true };
    // If c0 had read x from c1, it would also have to see y.
    const own = ['c0 write x 1', 'c1 write y 5', 'c1 write x 1', 'c0 read x 1', 'c0 read y null'];
    const undecided = checkAll(scriptHistory(...own), {
      ...budget,
      independently: true,
      only: ['weak-causal'],
    });
    expect(undecided.verdicts[0]).toMatchObject({ verdict: 'inconclusive' });
    expect(undecided.verdicts[0]!.reason).toEqual(matchMessage('#3', 1));
  });
});

test('a malformed value is an error that names the operation', () => {
  expect(() => checkAll(scriptHistory('c0 cas x 1'), { only: ['sequential'] })).toThrow(
    matchMessage('#0', 'cas', 0, '[from, to]'),
  );
  expect(() => checkAll(transactionHistory({ steps: [['frob', 'x', 1]] }))).toThrow(
    /transaction #0 has the invalid micro-operation \["frob","x",1\]/,
  );
  expect(() =>
    checkAll(transactionHistory({ steps: [['append', 'x', 1]] }, { steps: [['r', 'x', 1]] })),
  ).toThrow(matchMessage('#1', '"x"', 1));
});

test('consistency models are found by their common names', () => {
  expect(findConsistency('Causal')).toBe('weak-causal');
  expect(findConsistency('CCv')).toBe('causal-convergence');
  expect(findConsistency('read your writes')).toBe('read-your-writes');
  expect(findConsistency('snapshot_isolation')).toBe('snapshot-isolation');
  expect(findConsistency('perfect')).toBeUndefined();
});

describe('the options of checkAll()', () => {
  test.each([
    ['cas [null,1] !', { casFail: 'no-effect' }, 'holds'],
    ['cas [null,1] !', { casFail: 'compare-failed' }, 'violated'],
    ['write 1; read =null', { nilRead: 'value' }, 'violated'],
    ['write 1; read =1; read =null', { nilRead: 'unknown' }, 'holds'],
    ['read =5', { initial: 5 }, 'holds'],
    ['write [1,2]; write [3,4]; read [1,2] =[1,2]', { independent: true }, 'holds'],
    ['write [1,2]; write [3,4]; read [1,2] =[1,2]', { independent: false }, 'violated'],
    ['read ={"0":1}', { model: 'bank' }, 'not judged'],
  ] as const)('decide %s with %j', (script, options, expected) => {
    const { verdicts } = checkAll(parseIntervals(script), { ...options, only: ['linearizable'] });
    expect(verdicts.map(({ verdict }) => verdict)).toEqual([expected]);
  });

  test('quietFrom requires the reads after it to agree', () => {
    const history = parseIntervals('write 1; write 2; read =1; read =2');
    const verdicts = [3, 5].map(
      (quietFrom) => checkAll(history, { only: ['quiescent-convergence'], quietFrom }).verdicts[0]!,
    );
    expect(verdicts.map(({ verdict }) => verdict === 'violated')).toEqual([true, false]);
  });
});

test('only a history of registers has an inconsistency window', () => {
  expect(checkAll(parseIntervals('write 1; read =null')).window).toBeDefined();
  expect(checkAll(parseIntervals('enqueue 1; dequeue =1')).window).toBeUndefined();
});
