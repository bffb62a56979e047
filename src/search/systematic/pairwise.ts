/** The chosen value of each factor, by position. A factor that has none keeps its default. */
export type Row = readonly (number | undefined)[];

type Choice = readonly [factor: number, value: number];

/**
 * Builds a covering array greedily, as AETG does (Cohen et al. 1997): each valid pair of values
 * occurs in some row. A value that is not valid alone may become so with one further value.
 * @param sizes The number of values of each factor.
 */
export function coverPairs(sizes: readonly number[], isValid: (row: Row) => boolean): Row[] {
  const toRow = (chosen: readonly Choice[]): Row =>
    sizes.map((_, factor) => chosen.find((one) => one[0] === factor)?.[1]);
  const all = sizes.flatMap((size, factor) =>
    Array.from({ length: size }, (_, value): Choice => [factor, value]),
  );
  const enablers = new Map(
    all
      .filter((one) => !isValid(toRow([one])))
      .map((one) => [
        one,
        all.filter((other) => other[0] !== one[0] && isValid(toRow([one, other]))),
      ]),
  );
  const choices = all.filter((one) => enablers.get(one)?.length !== 0);
  const partners = new Map(
    choices.map((one) => [one, new Set(choices.filter(([factor]) => factor !== one[0]))]),
  );
  /** Returns the valid choice that covers the most new pairs, or else has the most left. */
  const findNext = (chosen: readonly Choice[], candidates = choices): Choice | undefined =>
    candidates
      .filter(([factor]) => chosen.every((one) => one[0] !== factor))
      .map((choice) => {
        const open = partners.get(choice)!;
        return { choice, gain: chosen.filter((one) => open.has(one)).length, left: open.size };
      })
      .sort((a, b) => b.gain - a.gain || b.left - a.left)
      .find(({ choice }) => isValid(toRow([...chosen, choice])))?.choice;
  const rows: Row[] = [];
  for (const [first, open] of partners)
    for (const second of open) {
      const chosen = [first, second];
      const candidates = isValid(toRow(chosen))
        ? choices
        : chosen.flatMap((one) => enablers.get(one) ?? []);
      for (let next = findNext(chosen, candidates); next !== undefined; next = findNext(chosen))
        chosen.push(next);
      for (const one of chosen) for (const other of chosen) partners.get(one)!.delete(other);
      if (isValid(toRow(chosen))) rows.push(toRow(chosen));
    }
  return rows;
}
