import { formatMetric } from '../../scenario/index.ts';
import { formatTable } from '../../util/index.ts';
import { formatCount } from '../text/format.ts';
import type { CellMetric, CellTally } from './tally-cell.ts';

export interface SweepCell extends CellTally {
  /** The value of each key. */
  readonly values: Readonly<Record<string, string>>;
  /** Runs this combination, with `--seed` added. */
  readonly command: string;
}

export interface SweepResult {
  readonly keys: readonly string[];
  readonly metrics: readonly string[];
  /** The number of runs in each cell. */
  readonly seeds: number;
  readonly cells: readonly SweepCell[];
}

export function formatSweep({ keys, metrics, seeds, cells }: SweepResult): string[] {
  const rows = cells.map((cell) => [
    ...keys.map((key) => cell.values[key]!),
    ...metrics.flatMap((name) =>
      formatSummary(
        cell.figures.find((metric) => metric.name === name),
        seeds,
      ),
    ),
    formatCellVerdict(cell, seeds),
  ]);
  const head = [
    [...keys.map(() => ''), ...metrics.flatMap((name) => [name, '']), ''],
    [...keys, ...metrics.flatMap(() => ['median', 'worst (seed)']), 'verdict'],
  ];
  const [shown = cells[0]!] = ['failed', 'inconclusive'].flatMap((verdict) =>
    cells.filter((cell) => cell.verdict === verdict),
  );
  return [
    ...formatTable([...head.slice(metrics.length === 0 ? 1 : 0), ...rows], { gap: 3 }),
    '',
    ...new Set(cells.flatMap(({ messages }) => messages)),
    `Each row has ${formatCount(seeds, 'run')}. To see one of them:`,
    `  ${shown.command} --seed ${shown.seeds[0]!}`,
  ];
}

function formatSummary(metric: CellMetric | undefined, seeds: number): string[] {
  if (metric === undefined) return ['-', '-'];
  const { runs, value: median, worst, seed } = metric;
  const format = (value: number): string => formatMetric({ ...metric, value });
  const share = runs === seeds ? '' : ` in ${formatCount(runs, 'run')}`;
  return [format(median) + share, `${format(worst)} (${seed})`];
}

function formatCellVerdict(
  { verdict, seeds, reasons, properties, assumed }: CellTally,
  runs: number,
): string {
  if (verdict !== 'passed')
    return reasons.length === 0
      ? verdict
      : `${verdict} in ${seeds.length} of ${runs}, first seed ${seeds[0]!}: ${reasons.join(', ')}`;
  const expected = Object.keys(properties).filter((name) => 'violated' in properties[name]!);
  return [
    verdict,
    ...(expected.length === 0 ? [] : [`with ${expected.join(', ')} violated as expected`]),
    ...(assumed === undefined ? [] : [`assuming: ${assumed}`]),
  ].join(', ');
}
