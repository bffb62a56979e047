/** `SPLITBRAIN_TEST_FULL=1` restores the work that is reduced to keep CI within its time. */
export const IS_FULL_RUN = process.env['SPLITBRAIN_TEST_FULL'] === '1';

/** Returns a number of seeds or random cases: all of them in a full run, and otherwise a third. */
export const scaled = (count: number): number => (IS_FULL_RUN ? count : Math.ceil(count / 3));

/** Returns the cases of one step of `npm run test:full`, such as `2-of-30`, and otherwise all. */
export function selectPart<Case>(
  cases: readonly Case[],
  part = process.env['SPLITBRAIN_TEST_PART'] ?? '1-of-1',
): readonly Case[] {
  const [number, count] = part.split('-of-').map(Number) as [number, number];
  return cases.filter((_, index) => index % count === number - 1);
}
