import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/checker/check.ts';
import { LIVE_OBJECTS, liveHistory } from '../../oracle/live-objects.ts';
import { drawFrom } from '../../oracle/random-histories.ts';

describe.each(['queue', 'stack'] as const)('the %s monitor', (kind) => {
  const live = (name: string) => LIVE_OBJECTS.find((each) => each.name === `${kind}s of ${name}`)!;

  it.each([
    { values: 'different values', crashOneIn: 0, share: 1 },
    { values: 'different values', crashOneIn: 6, share: 0.9 },
    { values: 'repeated values', crashOneIn: 0, share: 0.4 },
  ])('decides most small histories of $values with one unknown outcome in $crashOneIn', (sort) => {
    const count = 300;
    let decided = 0;
    for (let seed = 1; seed <= count; seed++) {
      const want = { operations: 7, clients: 3, wrongOneIn: 6, crashOneIn: sort.crashOneIn };
      const history = liveHistory(drawFrom(seed + 55_000), live(sort.values), want);
      const { procedure } = check(history, { model: kind });
      if (procedure.startsWith(`${kind} monitor`)) decided++;
    }
    expect(decided).toBeGreaterThanOrEqual(count * sort.share);
  });

  it('decides a long history with unknown outcomes, and finds a wrong result', () => {
    const long = { operations: 3_000, clients: 10, crashOneIn: 100 };
    const object = live('different values');
    const good = liveHistory(drawFrom(5), object, { ...long, wrongOneIn: 0 });
    expect(check(good, { model: kind })).toMatchObject({ verdict: 'holds' });
    const bad = liveHistory(drawFrom(5), object, { ...long, wrongOneIn: 1_000 });
    const verdict = check(bad, { model: kind });
    expect(verdict).toMatchObject({ verdict: 'violated', coreIsMinimal: true });
    expect(verdict.core.length).toBeLessThan(8);
  });
});
