import { formatMetric } from '../../scenario/index.ts';
import { formatTable } from '../../util/index.ts';
import { formatCount } from '../text/format.ts';
import type { CellMetric, CellTally } from './tally-cell.ts';

export interface SweepCell extends CellTally {
  /** One value for each key. */
  readonly values: readonly string[];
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
    ...cell.values,
    ...metrics.flatMap((name) =>
      formatSummary(
        cell.metrics.find((metric) => metric.name === name),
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
    ...formatTable([...head, ...rows], { gap: 3 }),
    '',
    `Each row has ${formatCount(seeds, 'run')}. To see one of them:`,
    `  ${shown.command} --seed ${shown.seeds[0]!}`,
  ];
}

function formatSummary(metric: CellMetric | undefined, seeds: number): string[] {
  if (metric === undefined) return ['-', '-'];
  const { runs, median, worst, seed } = metric;
  const format = (value: number): string => formatMetric({ ...metric, value });
  const share = runs === seeds ? '' : ` in ${formatCount(runs, 'run')}`;
  return [format(median) + share, `${format(worst)} (${seed})`];
}

function formatCellVerdict(
  { verdict, seeds, properties, expected }: CellTally,
  runs: number,
): string {
  if (verdict !== 'passed')
    return `${verdict} in ${seeds.length} of ${runs}, first seed ${seeds[0]!}: ${properties.join(', ')}`;
  return expected.length === 0
    ? verdict
    : `passed, with ${expected.join(', ')} violated as expected`;
}
