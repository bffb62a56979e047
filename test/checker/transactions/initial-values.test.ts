import { describe, expect, test } from 'vitest';
import { ISOLATION_LEVELS } from '../../../src/checker/index.ts';
import { checkAll } from '../../../src/checker/consistency/lattice/check-all.ts';
import { matchMessage } from '../../message.ts';
import { transactionHistory } from '../consistency/lattice/scripted-history.ts';

const buildHistory = transactionHistory;

describe('a value that existed before the recording', () => {
  const register = buildHistory(
    { steps: [['w', 'x', 2]] },
    { steps: [['r', 'x', 3]] },
    { steps: [['r', 'x', 2]], after: 1 },
  );
  const list = buildHistory(
    {
      steps: [
        ['r', 'x', [3]],
        ['append', 'x', 1],
      ],
    },
    { steps: [['r', 'x', [3, 1]]], after: 0 },
  );

  test.each([
    ['register', register, 3],
    ['list', list, [3]],
  ])(
    'is not a garbage read of a %s when it is passed as the initial value',
    (_, history, initial) => {
      for (const verdict of checkAll(history, { only: ISOLATION_LEVELS }).verdicts) {
        expect(verdict.verdict).toBe('violated');
        expect(verdict.summary).toContain('garbage-read');
        expect(verdict.because.join()).toContain('--initial');
        expect(verdict.core).toHaveLength(1);
      }
      for (const { verdict } of checkAll(history, { only: ISOLATION_LEVELS, initial }).verdicts)
        expect(verdict).toBe('holds');
    },
  );

  test('must remain at the start of a list', () => {
    const history = buildHistory(
      { steps: [['append', 'x', 1]] },
      { steps: [['r', 'x', [1]]], after: 0 },
    );
    const [verdict] = checkAll(history, { only: ['serializable'], initial: [3] }).verdicts;
    expect(verdict).toMatchObject({ verdict: 'violated' });
    expect(verdict!.summary).toEqual(matchMessage('#1', 'x', '[1]', '[3]'));
  });
});

test('a history that mixes lists and registers is not checked, and the reason gives advice', () => {
  const history = buildHistory({
    steps: [
      ['append', 'x', 1],
      ['w', 'y', 1],
    ],
  });
  const [verdict] = checkAll(history, { only: ['serializable'] }).verdicts;
  expect(verdict!.verdict).toBe('not judged');
  expect(verdict!.reason).toEqual(matchMessage());
});
