import { describe, expect, test } from 'vitest';
import { checkAll } from '../../../src/checker/consistency/lattice/check-all.ts';
import { ISOLATION_LEVELS } from '../../../src/checker/transactions/isolation.ts';
import { matchMessage } from '../../message.ts';
import { transactionStory } from '../consistency/lattice/story.ts';

const story = transactionStory;

describe('a value that was there before the recording', () => {
  const register = story(
    { steps: [['w', 'x', 2]] },
    { steps: [['r', 'x', 3]] },
    { steps: [['r', 'x', 2]], after: 1 },
  );
  const list = story(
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
  ])('is no garbage in a %s once it is named', (_, history, initial) => {
    for (const verdict of checkAll(history, { only: ISOLATION_LEVELS }).verdicts) {
      expect(verdict.verdict).toBe('violated');
      expect(verdict.summary).toContain('garbage-read');
      expect(verdict.because.join()).toContain('--initial');
    }
    for (const { verdict } of checkAll(history, { only: ISOLATION_LEVELS, initial }).verdicts)
      expect(verdict).toBe('holds');
  });

  test('does not leave a list', () => {
    const history = story({ steps: [['append', 'x', 1]] }, { steps: [['r', 'x', [1]]], after: 0 });
    const [verdict] = checkAll(history, { only: ['serializable'], initial: [3] }).verdicts;
    expect(verdict).toMatchObject({ verdict: 'violated' });
    expect(verdict!.summary).toEqual(matchMessage('#1', 'x', '[1]', '[3]'));
  });
});

test('a history of lists and registers is refused with what to record instead', () => {
  const history = story({
    steps: [
      ['append', 'x', 1],
      ['w', 'y', 1],
    ],
  });
  const [verdict] = checkAll(history, { only: ['serializable'] }).verdicts;
  expect(verdict!.verdict).toBe('not judged');
  expect(verdict!.reason).toEqual(matchMessage());
});
