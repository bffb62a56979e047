import type { CampaignResult } from '../../search/campaign/campaign.ts';
import { valueWithin, type FigureTally } from '../../search/campaign/figure-tally.ts';
import { figureText } from '../../scenario/metrics/figure-text.ts';
import { figureTableOf } from '../../scenario/metrics/run-figures.ts';
import { wrap } from '../text/format.ts';
import { formatTable } from '../../util/text/table.ts';
import { displayName } from '../../util/aliases.ts';

const WIDTH = 100;
const HEAD = ['metrics', 'median', 'p99', 'worst', 'seed'] as const;

interface SummedFigure {
  readonly scenario: string;
  readonly name: string;
  readonly unit: FigureTally['unit'];
  /** Number of runs that measured this metric. */
  readonly runs: number;
  readonly median: number;
  /** The value that 99% of the runs matched or bettered. */
  readonly p99: number;
  readonly worst: number;
  /** The seed of the worst run. */
  readonly seed: string;
}

/**
 * Summarizes the metrics of a campaign. Metrics for which neither direction is better are omitted.
 */
export function summedFigures({ tally, subjects }: CampaignResult): SummedFigure[] {
  const { figures = {} } = tally;
  return subjects.flatMap(({ document, protocols }) => {
    const protocol = protocols[document.protocol];
    return (protocol === undefined ? [] : figureTableOf(protocol)).flatMap(({ name, better }) => {
      const figure = figures[`${document.name}/${name}`];
      if (figure === undefined || better === 'neither') return [];
      const lowIsBad = better === 'high';
      const { value: worst, seed } = lowIsBad ? figure.lowest : figure.highest;
      return {
        scenario: document.name,
        name,
        unit: figure.unit,
        runs: figure.runs,
        median: valueWithin(figure, 50, lowIsBad),
        p99: valueWithin(figure, 99, lowIsBad),
        worst,
        seed,
      };
    });
  });
}

/** Formats the metric summary as a table. Returns no lines if metrics were not collected. */
export function figureTallyLines(result: CampaignResult): string[] {
  const all = summedFigures(result);
  if (all.length === 0) return [];
  const nameOf = ({ scenario, name }: SummedFigure): string =>
    result.subjects.length === 1 ? displayName(name) : `${scenario}/${displayName(name)}`;
  const isZero = ({ median, worst }: SummedFigure): boolean => median === 0 && worst === 0;
  const zeros = all.filter(isZero).map(nameOf);
  const rows = all
    .filter((figure) => !isZero(figure))
    .map((figure) => {
      const { unit, runs, median, p99, worst, seed } = figure;
      const values = [median, p99, worst].map((value) => figureText({ name: '', unit, value }));
      // Some metrics apply only to some runs, such as those with a partition.
      const note = runs === result.tally.runs ? '' : `   (measured in ${runs} runs)`;
      return [nameOf(figure), ...values, seed + note];
    });
  const indented = rows.map(([name, ...cells]) => [`  ${name!}`, ...cells]);
  return [
    '',
    ...formatTable([HEAD, ...indented], { indent: 2, minWidths: [HEAD[0].length + 2] }),
    ...(zeros.length === 0
      ? []
      : wrap(`0 in every run: ${zeros.join(', ')}`, WIDTH - 4, '  ').map((text) => `    ${text}`)),
  ];
}
