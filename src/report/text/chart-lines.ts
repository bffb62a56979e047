import { SERIES, type Figure } from '../../protocols/index.ts';
import type { RunResult } from '../../scenario/index.ts';
import { formatTable } from '../../util/index.ts';
import {
  binHitRate,
  binRequests,
  getRatePeriodUs,
  isCacheSeries,
  SECOND_US,
} from '../load/load-series.ts';
import { chooseLoadBins } from '../load/load-window.ts';
import { formatNumber, type Style } from './format.ts';
import { binSeries, type TimeBins } from './series-peaks.ts';
import { formatShortDuration } from './store-metrics.ts';

const MAX_COLUMNS = 48;
const MIN_COLUMNS = 16;
/** The width of a line apart from its columns: the indent, the name and the maximum. */
const TEXT_WIDTH = 46;
const TICK_COLUMNS = 10;
const BARS = '▁▂▃▄▅▆▇█';
const ASCII_BARS = '_.:-=+*#';

interface Chart {
  readonly name: string;
  readonly unit: Figure['unit'];
  /** One value for each column, or null if nothing was measured. */
  readonly values: readonly (number | null)[];
}

/**
 * Draws a sparkline for each time series of an open-loop workload, above their common time axis. A
 * closed-loop workload gets none, because its request rate only mirrors its response rate.
 */
export function formatCharts(result: RunResult, style: Style): string[] {
  if (result.scenario.workload?.arrivals === undefined || result.history.length === 0) return [];
  const columns = (style.width ?? Infinity) - TEXT_WIDTH;
  const bins = chooseLoadBins(result, Math.min(MAX_COLUMNS, Math.max(MIN_COLUMNS, columns)));
  const rows = [...listRequestCharts(result, bins), ...listSeriesCharts(result, bins)].map(
    (chart) => [chart.name, formatChart(chart, style)],
  );
  const legend = `time (${formatShortDuration(bins.stepUs)} per column)`;
  return formatTable([...rows, [legend, formatAxis(bins)]], { indent: 4 });
}

/** Zero is blank, and any higher value has a bar. */
function formatChart({ unit, values }: Chart, { ascii }: Style): string {
  const [bars, edge] = ascii ? [ASCII_BARS, '|'] : [BARS, '│'];
  const max = findMax(values);
  const top = unit === 'percent' ? Math.max(100, max) : max;
  const columns = values.map((value) =>
    value === null || value === 0 ? ' ' : bars[Math.max(1, Math.round((8 * value) / top)) - 1]!,
  );
  return `${edge}${columns.join('')}${edge} max ${formatValue(max, unit)}`;
}

function findMax(values: Chart['values']): number {
  return Math.max(0, ...values.map((value) => value ?? 0));
}

function formatValue(value: number, unit: Chart['unit']): string {
  if (unit === 'us') return formatShortDuration(value);
  const text = value < 10 ? String(Number(value.toPrecision(2))) : formatNumber(Math.round(value));
  return unit === 'percent' ? `${text}%` : text;
}

/** Each time starts below the column that begins at it. The last one is below the right edge. */
function formatAxis({ fromUs, stepUs, count }: TimeBins): string {
  const formatTime = (column: number): string => `${(fromUs + column * stepUs) / SECOND_US} s`;
  let line = '';
  for (let column = 0; column === 0 || column + formatTime(column).length < count;) {
    line = line.padEnd(column) + formatTime(column);
    column = Math.ceil((line.length + 1) / TICK_COLUMNS) * TICK_COLUMNS;
  }
  return ` ${line.length < count ? line.padEnd(count) : `${line} to `}${formatTime(count)}`;
}

function listRequestCharts({ history }: RunResult, bins: TimeBins): Chart[] {
  const { offered, succeeded, rejected, unknown, p99Us } = binRequests(history, bins);
  const periodUs = getRatePeriodUs(bins);
  const toChart = (name: string, counts: readonly number[]): Chart => ({
    name: periodUs === SECOND_US ? `${name}/s` : name,
    unit: 'count',
    values: counts.map((count) => (count * periodUs) / bins.stepUs),
  });
  const failed = rejected.map((count, bin) => count + unknown[bin]!);
  const optional: Chart[] = [
    toChart('failures', failed),
    { name: 'p99 latency', unit: 'us', values: p99Us },
  ];
  return [
    toChart('requests', offered),
    toChart('successes', succeeded),
    ...optional.filter(({ values }) => findMax(values) > 0),
  ];
}

function listSeriesCharts({ world }: RunResult, bins: TimeBins): Chart[] {
  const series = world.series();
  const periodUs = getRatePeriodUs(bins);
  const charts = series
    .filter((one) => !isCacheSeries(one))
    .map((one): Chart => {
      const values = binSeries(one, bins);
      if (one.name !== SERIES.databaseReads || periodUs === SECOND_US) return { ...one, values };
      return {
        name: 'database reads',
        unit: one.unit,
        values: values.map((value) => (value * periodUs) / SECOND_US),
      };
    });
  const hitRate: Chart = {
    name: 'cache hit rate',
    unit: 'percent',
    values: binHitRate(series, bins),
  };
  return [hitRate, ...charts].filter(({ values }) => findMax(values) > 0);
}
