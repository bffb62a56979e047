import type { Figure } from '../../protocols/kit/protocol.ts';
import { figureText } from '../../scenario/metrics/figure-text.ts';
import { formatTable } from '../../util/text/table.ts';

/** A figure that is not the same in two runs, as text; null: that run had nothing to measure it by. */
export interface FigureDifference {
  readonly name: string;
  readonly a: string | null;
  readonly b: string | null;
}

/** In the order of the figures, of the first run first. */
export function figureDifferences(
  a: readonly Figure[],
  b: readonly Figure[],
): readonly FigureDifference[] {
  const names = new Set([...a, ...b].map(({ name }) => name));
  const textIn = (figures: readonly Figure[], name: string): string | null => {
    const figure = figures.find((one) => one.name === name);
    return figure === undefined ? null : figureText(figure);
  };
  return [...names]
    .map((name) => ({ name, a: textIn(a, name), b: textIn(b, name) }))
    .filter((one) => one.a !== one.b);
}

/** The same side by side; nothing when neither run measured anything. */
export function figureDifferenceLines(
  a: readonly Figure[],
  b: readonly Figure[],
): readonly string[] {
  if (a.length + b.length === 0) return [];
  const rows = figureDifferences(a, b);
  if (rows.length === 0) return ['The same figures.'];
  const cells = [
    ['', 'A', 'B'],
    ...rows.map((row) => [row.name, row.a ?? 'not measured', row.b ?? 'not measured']),
  ];
  return ['Measured:', ...formatTable(cells, { indent: 2 })];
}
