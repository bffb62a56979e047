import { getPercentile, type CampaignResult, type MetricTally } from '../../search/index.ts';
import { formatMetric, listMetricDefinitions } from '../../scenario/index.ts';
import { formatCount, wrap } from '../text/format.ts';
import { formatOutages } from './outage-summary.ts';
import { formatTable } from '../../util/index.ts';

const WIDTH = 100;
const HEAD = ['metrics', 'median', 'p99', 'worst', 'seed'] as const;

interface MetricSummary {
  readonly scenario: string;
  readonly name: string;
  readonly unit: MetricTally['unit'];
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
export function summarizeMetrics({ tally, subjects }: CampaignResult): MetricSummary[] {
  const { figures = {} } = tally;
  return subjects.flatMap(({ document, protocols }) => {
    const protocol = protocols[document.protocol];
    return (protocol === undefined ? [] : listMetricDefinitions(protocol)).flatMap(
      ({ name, better }) => {
        const metric = figures[`${document.name}/${name}`];
        if (metric === undefined || better === 'neither') return [];
        const lowIsBad = better === 'high';
        const { value: worst, seed } = lowIsBad ? metric.lowest : metric.highest;
        return {
          scenario: document.name,
          name,
          unit: metric.unit,
          runs: metric.runs,
          median: getPercentile(metric, 50, lowIsBad),
          p99: getPercentile(metric, 99, lowIsBad),
          worst,
          seed,
        };
      },
    );
  });
}

/** Formats the outages of the scheduled faults, and the metrics if they were collected. */
export function formatMetricTable(result: CampaignResult): string[] {
  return [...formatOutages(result), ...formatMetrics(result)];
}

function formatMetrics(result: CampaignResult): string[] {
  const all = summarizeMetrics(result);
  if (all.length === 0) return [];
  const getName = ({ scenario, name }: MetricSummary): string =>
    result.subjects.length === 1 ? name : `${scenario}/${name}`;
  const isZero = ({ median, worst }: MetricSummary): boolean => median === 0 && worst === 0;
  const zeros = all.filter(isZero).map(getName);
  const rows = all
    .filter((metric) => !isZero(metric))
    .map((metric) => {
      const { unit, runs, median, p99, worst, seed } = metric;
      const values = [median, p99, worst].map((value) => formatMetric({ name: '', unit, value }));
      // Some metrics apply only to some runs, such as those with a partition.
      const note = runs === result.tally.runs ? '' : `   (measured in ${formatCount(runs, 'run')})`;
      return [getName(metric), ...values, seed + note];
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
