import { describe, expect, test } from 'vitest';
import { checkAll } from '../../../../src/checker/consistency/lattice/check-all.ts';
import {
  CONSISTENCIES,
  LEVEL_TABLE,
  type Consistency,
} from '../../../../src/checker/consistency/lattice/consistency.ts';
import { subHistory } from './scripted-history.ts';
import { REGISTER_CASES, TRANSACTION_CASES } from './golden-cases.ts';

const IMPLICATIONS = CONSISTENCIES.flatMap((level) =>
  LEVEL_TABLE[level].implies.map((weaker) => [level, weaker] as const),
);

const cases = [...REGISTER_CASES, ...TRANSACTION_CASES];

/** Lists the models that this one implies. */
function weakerThan(consistency: Consistency): Consistency[] {
  const direct = IMPLICATIONS.filter(([stronger]) => stronger === consistency).map(
    ([, weaker]) => weaker,
  );
  return [...direct, ...direct.flatMap(weakerThan)];
}

describe('a known violation is explained by the expected counterexample', () => {
  test.each(cases)('$name', async ({ name, history, consistency, core, details }) => {
    const { verdicts } = checkAll(history);
    const verdict = verdicts.find((candidate) => candidate.consistency === consistency)!;
    expect(verdict).toMatchObject({ verdict: 'violated', core, coreIsMinimal: true });
    for (const detail of details) expect(verdict.summary).toContain(detail);
    for (const index of core) expect(verdict.explanation).toContain(`#${String(index)}`);
    await expect(`${verdict.explanation}\n`).toMatchFileSnapshot(
      `golden/${name.replaceAll(/[^a-z]+/g, '-')}.txt`,
    );
  });

  // Counterexamples to linearizability and convergence omit the writes that they depend on, so they
  // are not self-contained.
  const closed = cases.filter(
    ({ consistency, core }) =>
      consistency !== 'linearizable' && consistency !== 'quiescent-convergence' && core.length > 1,
  );
  test.each(closed)(
    '$name: the counterexample alone is a violation, and needs each of its reads',
    ({ history, consistency, core }) => {
      const checkSubset = (operations: readonly number[]): string =>
        checkAll(subHistory(history, operations), { only: [consistency] }).verdicts[0]!.verdict;
      expect(checkSubset(core)).toBe('violated');
      for (const index of core)
        if (history.operation(index).f === 'read')
          expect(
            checkSubset(core.filter((other) => other !== index)),
            `without #${String(index)}`,
          ).not.toBe('violated');
    },
  );
});

test('independent checks of the known violations respect the implications', () => {
  for (const { history, consistency } of cases) {
    const { verdicts } = checkAll(history, { independently: true });
    const applies = (level: string) =>
      verdicts.some((one) => one.consistency === level && one.verdict !== 'not judged');
    const violated = new Set(
      verdicts
        .filter(({ verdict }) => verdict === 'violated')
        .map((verdict) => verdict.consistency),
    );
    expect(violated).toContain(consistency);
    for (const [stronger, weaker] of IMPLICATIONS)
      if (violated.has(weaker) && applies(stronger))
        expect(violated, `${weaker} but not ${stronger}`).toContain(stronger);
    expect(weakerThan(consistency).length).toBeLessThan(IMPLICATIONS.length);
  }
});
