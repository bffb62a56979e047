/** Returns the cases of one step of the soak, such as `2-of-30`, and otherwise all. */
export function selectPart<Case>(
  cases: readonly Case[],
  part = process.env['SPLITBRAIN_TEST_PART'] ?? '1-of-1',
): readonly Case[] {
  const [number, count] = part.split('-of-').map(Number) as [number, number];
  return cases.filter((_, index) => index % count === number - 1);
}
