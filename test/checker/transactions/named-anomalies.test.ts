import { describe, expect, test } from 'vitest';
import { ISOLATION_LEVELS } from '../../../src/checker/index.ts';
import { generateTransactions } from '../../../src/bench/checker/generate-transactions.ts';
import { checkAll } from '../../../src/checker/consistency/lattice/check-all.ts';
import type { ModelVerdict } from '../../../src/checker/consistency/lattice/model-verdict.ts';
import { historyMatchers } from '../../../src/api/matchers/history-matchers.ts';
import { type IsolationLevel } from '../../../src/checker/transactions/isolation.ts';
import type { History } from '../../../src/history/history.ts';
import { matchMessage } from '../../message.ts';
import { transactionHistory } from '../../checker/consistency/lattice/scripted-history.ts';

const checkLevel = (history: History, level: IsolationLevel): ModelVerdict =>
  checkAll(history, { only: [level] }).verdicts[0]!;

describe.each([
  ['list', 'append', [3]],
  ['register', 'w', 3],
] as const)('a %s', (_, write, three) => {
  const committed = ISOLATION_LEVELS.filter((level) => level !== 'read-uncommitted');
  test.each(committed)(
    'that a transaction reads before writing that value violates %s',
    (level) => {
      const verdict = checkLevel(
        transactionHistory({
          steps: [
            ['r', 'k', three],
            [write, 'k', 3],
          ],
        }),
        level,
      );
      expect(verdict.verdict).toBe('violated');
      expect(verdict.summary).toEqual(matchMessage('G1c', '#0', 'k'));
      expect(verdict.anomalies[0]!.aliases).toContain('future-read');
    },
  );
});

test('a transaction may read its own writes, including intermediate ones', () => {
  const history = transactionHistory({
    steps: [
      ['r', 'k', null],
      ['w', 'k', 1],
      ['r', 'k', 1],
      ['w', 'k', 2],
      ['w', 'k', 1],
      ['r', 'k', 1],
    ],
  });
  for (const level of ISOLATION_LEVELS) expect(checkLevel(history, level).verdict).toBe('holds');
});

test('a fractured read is named, with the read that shows it', () => {
  const writes = (value: number) =>
    ({
      steps: [
        ['w', 'x', value],
        ['w', 'y', value],
      ],
    }) as const;
  const history = transactionHistory(writes(1), writes(2), {
    steps: [
      ['r', 'x', 1],
      ['r', 'y', 2],
    ],
  });
  expect(checkLevel(history, 'read-committed').verdict).toBe('holds');
  for (const level of ['read-atomic', 'serializable'] as const) {
    const { summary, core, because } = checkLevel(history, level);
    expect(summary).toEqual(matchMessage('Fractured read', '#2', 'x = 1', '#0', 'y = 2', '#1'));
    expect(core).toEqual([0, 1, 2]);
    expect(because[0]).toContain('#2 read x = 1 from #0');
  }
});

test('an acknowledged append that no read returns is a lost append', () => {
  const { summary, core } = checkLevel(
    transactionHistory(
      { steps: [['append', 'k', 1]] },
      { steps: [['append', 'k', 2]], after: 0 },
      { steps: [['r', 'k', [2]]], after: 1 },
    ),
    'strict-serializable',
  );
  expect(summary).toEqual(matchMessage('Lost append', 'G-single-realtime', '#2', 'k', 1, '#0'));
  expect(core).toEqual([0, 2]);
});

test('toHaveAnomaly finds an anomaly by its alias', () => {
  const history = transactionHistory(
    { steps: [['w', 'x', 1]] },
    { steps: [['r', 'x', null]], after: 0 },
  );
  expect(historyMatchers.toHaveAnomaly(history, 'stale-read').pass).toBe(true);
  expect(historyMatchers.toHaveAnomaly(history, 'future-read').pass).toBe(false);
});

test.each([
  ['append', [1], 'x containing 1, which #1 appended'],
  ['w', 1, 'x = 1, which #1 wrote'],
] as const)('reading the value of a later %s is a future read', (write, read, expected) => {
  const history = transactionHistory(
    { steps: [['r', 'x', read]] },
    { steps: [[write, 'x', 1]], after: 0 },
  );
  expect(checkLevel(history, 'serializable').verdict).toBe('holds');
  expect(checkLevel(history, 'strict-serializable').summary).toEqual(
    matchMessage('G1c-realtime', '#0', '#1', expected),
  );
  expect(historyMatchers.toHaveAnomaly(history, 'future-read').pass).toBe(true);
});

test('a stale read has a counterexample of two transactions among unrelated ones', () => {
  const { summary, core } = checkLevel(
    transactionHistory(
      { steps: [['w', 'x', 1]] },
      { steps: [['r', 'y', null]], after: 0 },
      { steps: [['w', 'y', 2]], after: 1 },
      { steps: [['r', 'x', null]], after: 2 },
    ),
    'strict-serializable',
  );
  expect(summary).toEqual(matchMessage('Stale read', 'G-single-realtime', '#3', 'x = null', 1));
  expect(core).toEqual([0, 3]);
});

test('one stale read in a long history has a small counterexample', () => {
  for (const kind of ['list-append', 'rw-register'] as const) {
    const history = generateTransactions({
      kind,
      transactions: 1_500,
      clients: 10,
      keys: 10,
      writesPerKey: 100,
      store: 'serial',
      staleRead: true,
      seed: 1,
    });
    expect(checkLevel(history, 'serializable').verdict).toBe('holds');
    const { verdict, core, coreIsMinimal } = checkLevel(history, 'strict-serializable');
    expect(verdict).toBe('violated');
    expect(core.length).toBeLessThanOrEqual(3);
    expect(coreIsMinimal).toBe(true);
  }
});

test('an exhausted budget names the option that raises it', () => {
  const history = generateTransactions({
    kind: 'rw-register',
    transactions: 300,
    clients: 10,
    keys: 3,
    writesPerKey: 1_000,
    store: 'serial',
    staleRead: false,
    seed: 1,
  });
  const [verdict] = checkAll(history, { only: ['serializable'], transactionWork: 1 }).verdicts;
  expect(verdict).toMatchObject({ verdict: 'inconclusive' });
  expect(verdict!.reason).toContain('--budget');
});

describe('read uncommitted', () => {
  const both = (value: number, status: 'ok' | 'fail' | 'info' = 'ok') =>
    ({
      steps: [
        ['append', 'x', value],
        ['append', 'y', value],
      ],
      status,
    }) as const;
  const read = (x: readonly number[], y: readonly number[]) =>
    ({
      steps: [
        ['r', 'x', x],
        ['r', 'y', y],
      ],
    }) as const;

  test('forbids only write cycles', () => {
    const cycle = checkLevel(
      transactionHistory(both(1), both(2), read([1, 2], [2, 1])),
      'read-uncommitted',
    );
    expect(cycle).toMatchObject({ verdict: 'violated', core: [0, 1, 2] });
    expect(cycle.summary).toMatch(/^Write cycle \(G0\)/);
    const fractured = transactionHistory(both(1), both(2), read([1, 2], [1]), read([], [1, 2]));
    expect(checkLevel(fractured, 'read-uncommitted').verdict).toBe('holds');
  });

  test.each(['fail', 'info'] as const)(
    'allows reads of transactions that may have aborted (%s)',
    (status) => {
      // The append of 2 was rolled back between the two reads.
      const history = transactionHistory(both(1), both(2, status), read([1, 2], [2, 1]), both(3), {
        steps: [['r', 'x', [1, 3]]],
      });
      expect(checkLevel(history, 'read-uncommitted').verdict).toBe('holds');
      expect(checkLevel(history, 'read-committed').verdict).toBe('violated');
    },
  );
});
