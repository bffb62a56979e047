import { describe, expect, it } from 'vitest';

import { Degradation, levelOf, type DegradationLevel } from '../../src/resilience/degradation.ts';

const SECOND_US = 1_000_000;

function degradation() {
  const clock = { nowUs: 0 };
  const one = new Degradation(
    { windowUs: 10 * SECOND_US, minCalls: 20, holdUs: 5 * SECOND_US },
    () => clock.nowUs,
  );
  /** Runs 100 requests per second, of which `failing` fail, and returns the sequence of levels. */
  const pass = (seconds: number, failing: number): DegradationLevel[] => {
    const levels = [one.level];
    for (let call = 0; call < 100 * seconds; call += 1) {
      clock.nowUs += SECOND_US / 100;
      one.called(call % 100 >= failing);
      if (one.level !== levels.at(-1)) levels.push(one.level);
    }
    return levels;
  };
  return { one, clock, pass };
}

describe('degradation', () => {
  it('has a level for every success rate', () => {
    const tenths = Array.from({ length: 201 }, (_, index) => 80 + index / 10);
    const levels = tenths.map((successPercent) => levelOf({ successPercent, isOverrun: false }));
    const from = (level: DegradationLevel): number => tenths[levels.indexOf(level)]!;
    expect([from('error'), from('warning'), from('normal')]).toEqual([80, 90, 100]);
    expect(levelOf({ successPercent: 100, isOverrun: true })).toBe('error');
  });

  it('rises immediately and falls only after the hold time', () => {
    const { pass } = degradation();
    expect(pass(20, 0)).toEqual(['normal']);
    expect(pass(20, 3)).toEqual(['normal', 'warning']);
    expect(pass(20, 20).at(-1)).toBe('error');
    expect(pass(5, 0)).toEqual(['error']);
    expect(pass(20, 0).at(-1)).toBe('normal');
  });

  it('ignores a failure among too few requests', () => {
    const { one } = degradation();
    one.called(false);
    expect(one.level).toBe('normal');
  });

  it('reaches error under overload regardless of the success rate', () => {
    const { one, pass } = degradation();
    pass(1, 0);
    one.overrun();
    expect(one.level).toBe('error');
  });

  it('falls level by level if all requests are shed', () => {
    const { one, clock, pass } = degradation();
    pass(20, 20);
    const levels = Array.from({ length: 30 }, () => {
      clock.nowUs += SECOND_US;
      one.leftOut();
      return one.level;
    });
    expect([...new Set(levels)]).toEqual(['error', 'warning', 'normal']);
  });

  it('stays critical until an operator changes it', () => {
    const { one, pass } = degradation();
    one.byHand('critical');
    expect(pass(60, 0)).toEqual(['critical']);
    one.byHand('normal');
    expect(one.level).toBe('normal');
  });
});
