import type { Figure } from '../../protocols/kit/protocol.ts';

/** A value, and the run that had it. */
interface Extreme {
  readonly value: number;
  readonly seed: string;
}

/** One figure over many runs: plain data of bounded size, which adds up in any order. */
export interface FigureTally {
  readonly unit: Figure['unit'];
  /** Runs in which it had a value. */
  runs: number;
  /** How many of them, by value; to three digits, so that there are never many different ones. */
  readonly counts: Record<string, number>;
  lowest: Extreme;
  highest: Extreme;
}

/** By `scenario/figure`. */
export type FigureTallies = Record<string, FigureTally>;

export function addFigures(
  tallies: FigureTallies,
  scenario: string,
  seed: string,
  figures: readonly Figure[],
): void {
  for (const { name, unit, value } of figures) {
    const one = { value, seed };
    const counts = { [String(rounded(value))]: 1 };
    addFigure(tallies, `${scenario}/${name}`, { unit, runs: 1, counts, lowest: one, highest: one });
  }
}

export function mergeFigures(total: FigureTallies, part: FigureTallies): void {
  for (const [name, tally] of Object.entries(part)) addFigure(total, name, tally);
}

function addFigure(tallies: FigureTallies, name: string, added: FigureTally): void {
  const sum = tallies[name];
  if (sum === undefined) {
    tallies[name] = { ...added, counts: { ...added.counts } };
    return;
  }
  sum.runs += added.runs;
  for (const [value, runs] of Object.entries(added.counts))
    sum.counts[value] = (sum.counts[value] ?? 0) + runs;
  sum.lowest = further(sum.lowest, added.lowest, -1);
  sum.highest = further(sum.highest, added.highest, 1);
}

/** Of equal ones the run whose seed sorts first, shorter numbers before longer ones. */
function further(a: Extreme, b: Extreme, sign: 1 | -1): Extreme {
  if (a.value !== b.value) return (a.value - b.value) * sign > 0 ? a : b;
  const first = a.seed.length - b.seed.length || (a.seed < b.seed ? -1 : 1);
  return first <= 0 ? a : b;
}

/** What `percent` of the runs did not exceed; `lowIsBad`: did not fall below. */
export function valueWithin(
  { runs, counts }: FigureTally,
  percent: number,
  lowIsBad: boolean,
): number {
  const sign = lowIsBad ? -1 : 1;
  const sorted = Object.entries(counts)
    .map(([value, some]) => [Number(value), some] as const)
    .sort(([a], [b]) => (a - b) * sign);
  let left = Math.ceil((runs * percent) / 100);
  for (const [value, some] of sorted) {
    left -= some;
    if (left <= 0) return value;
  }
  return sorted.at(-1)![0];
}

function rounded(value: number): number {
  return Number(value.toPrecision(3));
}
