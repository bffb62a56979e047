// A check that runs out of its budget is never a pass, and never an alarm.
import { describe, expect, it } from 'vitest';

import { CoreBudget } from '../../src/checker/explain/core-budget.ts';
import { findLateCore } from '../../src/checker/explain/late-core.ts';
import { check, checkAll, type Consistency } from '../../src/checker/index.ts';
import { proveLinearizable } from '../../src/checker/linearizability/check-linearizable.ts';
import { compileModelTasks } from '../../src/checker/linearizability/compile/search-tasks.ts';
import { DEFAULT_BUDGET } from '../../src/checker/linearizability/search/budget.ts';
import { IncrementalChecker } from '../../src/checker/linearizability/stream/incremental-checker.ts';
import { findModel } from '../../src/checker/models/catalogue.ts';
import { withWorkMeter } from '../../src/checker/work-meter.ts';
import { HistoryBuilder, type History } from '../../src/history/index.ts';
import { RandomStream } from '../../src/sim/engine/random.ts';
import { listSeeds } from '../support/seeds.ts';
import { scriptHistory, transactionHistory } from './consistency/lattice/scripted-history.ts';
import { op, recorded } from './golden/op.ts';
import { randomTransactions } from './transactions/random-transactions.ts';

const range = (length: number): number[] => Array.from({ length }, (_, index) => index);

/** Eight concurrent updates and a read. Only a search can tell that no order gives its result. */
const createRace = (f: string, inputs: (index: number) => unknown, output: unknown): History =>
  recorded([
    ...range(8).map((index) => op(index, f, 0, 9, { input: inputs(index) })),
    op(8, 'read', 1, 8, { output }),
  ]);
const RACES = [
  ['counter', createRace('add', (index) => 2 ** (index + 1), 101)],
  ['cas-register', createRace('cas', (index) => [index === 0 ? null : index, index + 1], 99)],
] as const;

/** A client misses its own write, after concurrent writes that repeat their values. */
const LATE_STALE_READ = recorded([
  ...range(6).map((index) => op(index, 'write', 0, 9, { input: index % 3 })),
  ...range(3).map((index) => op(8, 'read', 1 + 2 * index, 2 + 2 * index, { output: index })),
  op(9, 'write', 10, 11, { input: 50 }),
  op(9, 'write', 12, 13, { input: 51 }),
  op(9, 'read', 14, 15, { output: 50 }),
]);

describe('linearizability', () => {
  describe.each([...RACES, ['register', LATE_STALE_READ] as const])('of a %s', (model, history) => {
    it('is violated with the default budget', () => {
      expect(check(history, { model }).verdict).toBe('violated');
    });

    it.each([{ configurations: 1 }, { bytes: 1 }])(
      'is neither proven nor implied with %j',
      (budget) => {
        expect(check(history, { model, budget }).verdict).not.toBe('holds');
        const full = { ...DEFAULT_BUDGET, ...budget };
        expect(proveLinearizable(history, findModel(model)!, full)).toBe(false);
        for (const only of [['sequential'], ['linearizable', 'sequential']] as const) {
          const { verdicts } = checkAll(history, { model, only, linearizableBudget: budget });
          expect(verdicts.map(({ verdict }) => verdict)).not.toContain('holds');
        }
      },
    );
  });

  it('is inconclusive if one key exhausts the budget, whichever comes first', () => {
    const hard = range(8).map((index) => op(index, 'add', 0, 9, { input: 2 ** (index + 1) }));
    const race = [...hard, op(8, 'read', 1, 8, { output: 101 })];
    const easy = (from: number) => op(9, 'read', from, from + 1, { key: 'easy', output: 0 });
    for (const other of [easy(-5), easy(20)])
      expect(
        check(recorded([...race, other]), { model: 'counter', budget: { configurations: 5 } }),
      ).toMatchObject({ verdict: 'inconclusive', inconclusive: { resource: 'configurations' } });
  });

  it.each([
    [8, false],
    [140, true],
  ])('with %i concurrent operations, the incremental checker is undecided: %s', (count, is) => {
    const checker = new IncrementalChecker('counter');
    for (const process of range(count)) checker.invoke(process, 'increment', undefined, null);
    // Only the last result is impossible.
    for (const process of range(count).slice(1).reverse())
      checker.complete(process, 'ok', process + 1);
    checker.complete(0, 'ok', count + 1);
    expect([checker.undecided, checker.violation === undefined]).toEqual([is, is]);
  });

  it('has no counterexample after a cut that its budget did not reach', () => {
    const adds = range(8).map((index) => op(0, 'add', 2 * index, 2 * index + 1, { input: 1 }));
    const history = recorded([...adds, op(0, 'read', 20, 21, { output: 7 })]);
    const [{ task }] = compileModelTasks(history, findModel('counter')!, history.dialect);
    const find = (budget: number) =>
      findLateCore(task, 8, new CoreBudget(budget), { quiescentWithin: -1, busy: 1 });
    expect([find(2), find(1000)?.minimal]).toEqual([undefined, true]);
  });

  it('throws if the checks exceed their meter', () => {
    const [model, history] = RACES[0];
    const measure = (limit: number): number => {
      const meter = { spent: 0, limit };
      withWorkMeter(meter, () => check(history, { model }));
      return meter.spent;
    };
    const needed = measure(Infinity);
    expect(measure(needed)).toBe(needed);
    expect(() => measure(needed - 1)).toThrow(RangeError);
  });
});

function drawRegisters(random: RandomStream): History {
  const draw = () => `${random.pick(['write', 'read'])} ${random.pick(['x', 'y'])}`;
  const lines = range(8).map(() => `c${random.below(3)} ${draw()} ${1 + random.below(2)}`);
  return scriptHistory(...lines);
}

const drawCalls =
  (functions: readonly string[], result: (random: RandomStream) => unknown) =>
  (random: RandomStream): History => {
    const builder = new HistoryBuilder();
    for (const index of range(7)) {
      const [client, f] = [random.below(3), functions[index % functions.length]!];
      const isQuery = f === functions.at(-1);
      builder.invoke(client, f, undefined, isQuery ? null : 1 + random.below(2));
      builder.complete(client, 'ok', isQuery ? result(random) : undefined);
    }
    return builder.build();
  };

function drawRepeatedValues(random: RandomStream): History {
  const drawStep = () =>
    [random.pick(['w', 'r']), random.pick(['x', 'y']), 1 + random.below(2)] as const;
  return transactionHistory(...range(5).map(() => ({ steps: [drawStep(), drawStep()] })));
}

const drawUniqueValues = (random: RandomStream): History =>
  randomTransactions(random, 'rw-register', { transactions: 6, keys: 2, processes: 4 });

/** The last column is the seed of a violated history that needs more than the smallest budget. */
const CHECKERS: [Consistency, string, string, (random: RandomStream) => History, number][] = [
  ['sequential', 'registers', 'kv', drawRegisters, 107],
  ['causal-memory', 'registers', 'kv', drawRegisters, 107],
  ['causal-convergence', 'registers', 'kv', drawRegisters, 107],
  ['weak-causal', 'registers', 'kv', drawRegisters, 107],
  ['pram', 'registers', 'kv', drawRegisters, 136],
  [
    'sequential',
    'queues',
    'queue',
    drawCalls(['enqueue', 'dequeue'], (one) => 1 + one.below(2)),
    5,
  ],
  [
    'causal-convergence',
    'sets',
    'set',
    drawCalls(['add', 'remove', 'read'], (one) => one.pick([[], [1], [2], [1, 2]])),
    16,
  ],
  ['serializable', 'unique values', 'transactions', drawUniqueValues, 40],
  ['snapshot-isolation', 'unique values', 'transactions', drawUniqueValues, 40],
  ['serializable', 'repeated values', 'transactions', drawRepeatedValues, 21],
  ['causal-convergence', 'repeated values', 'transactions', drawRepeatedValues, 21],
];
const NO_BUDGET = {
  linearizableBudget: { configurations: 1 },
  memoryBudget: { saturationWork: 1, searchStates: 1, pairingWork: 1 },
  transactionWork: 1,
};

it.each(CHECKERS)(
  '%s of %s: a small budget gives the exact verdict, or none',
  (level, name, model, draw, hardSeed) => {
    const options = { model, only: [level] };
    const compare = (seed: number): string[] => {
      const history = draw(new RandomStream(String(seed), 'budgets'));
      const [exact, ...limited] = [
        checkAll(history, options).verdicts[0]!,
        checkAll(history, { ...options, ...NO_BUDGET }).verdicts[0]!,
        check(history, { model, consistency: level, budget: { configurations: 1 } }),
      ].map(({ verdict }) => verdict);
      for (const verdict of limited)
        expect([exact, 'inconclusive'], `seed ${seed}`).toContain(verdict);
      return [exact!, limited[0]!];
    };
    expect(compare(hardSeed)).toEqual(['violated', 'inconclusive']);
    for (const seed of listSeeds(2)) compare(seed);
  },
);

it.each([
  [4, 6, 'holds'],
  [4, 7, 'violated'],
  [17, 7, 'inconclusive'],
])('a counter that %i even updates may have reached reads %i: %s', (count, output, verdict) => {
  const adds = range(count).map((index) =>
    op(index, 'add', 0, Infinity, { input: 2 ** (index + 1) }),
  );
  const history = recorded([
    op(98, 'add', -2, -1, { input: 0 }),
    ...adds,
    op(99, 'read', 5, 6, { output }),
  ]);
  expect(check(history, { model: 'eventual-counter' }).verdict).toBe(verdict);
});
