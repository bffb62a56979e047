import { describe, expect, it } from 'vitest';

import { comingAgain } from '../../../src/report/show/coming-again.ts';

/** Returns the words that remain after repeats are removed. */
const told = (text: string): string => {
  const words = text.split(' ');
  const again = comingAgain(words);
  return words.filter((_, place) => !again.has(place)).join(' ');
};

describe('a repeated sequence', () => {
  it('is omitted after its first occurrence', () => {
    expect(told('start ask none ask none ask none ask none ask job')).toBe(
      'start ask none ask job',
    );
    expect(told('tick tick tick tick tick tick end')).toBe('tick end');
  });

  it('is kept if it is short', () => {
    expect(told('ask none ask none ask job')).toBe('ask none ask none ask job');
  });
});
