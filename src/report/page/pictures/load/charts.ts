import { SERIES, type FigureSeries } from '../../../../protocols/index.ts';
import type { LoadData } from '../../../load/load-data.ts';
import {
  binHitRate,
  getRatePeriodUs,
  isCacheSeries,
  SECOND_US,
} from '../../../load/load-series.ts';
import { binSeries } from '../../../text/series-peaks.ts';
import type { RunModel } from '../../model/run-model.ts';
import { findMax, formatLatency, formatRounded } from './load-format.ts';

export interface Line {
  readonly label: string;
  /** The CSS class that gives the line its color and dash pattern. */
  readonly style: string;
  /** Areas are stacked in their order. */
  readonly isArea?: boolean;
  /** One value per bin, or null if nothing was measured. */
  readonly values: readonly (number | null)[];
}

export interface Chart {
  readonly title: string;
  readonly unit: FigureSeries['unit'];
  readonly lines: readonly Line[];
  /** Drawn as a horizontal line. */
  readonly limit?: { readonly label: string; readonly value: number };
  /** The axis reaches at least this value, so that several charts can share a scale. */
  readonly axisMax?: number;
}

interface NodeValues {
  readonly node: number;
  readonly values: readonly number[];
}

/** More charts do not fit on the first screen. The Metrics tab has the other time series. */
const MAX_CHARTS = 6;
const MAX_NODE_LINES = 5;
/** Measured capacities that differ by less than this factor count as equal. */
export const SAME_CAPACITY = 1.1;
/** A higher load on one node would flatten the lines of the others. */
const MAX_LOAD_PERCENT = 1_000;
/** Success rates of keys that are closer than this, in percentage points, count as equal. */
const MIN_KEY_DIFFERENCE = 15;
/** A shorter queue is normal under random arrivals, and explains nothing. */
export const MIN_QUEUE_LENGTH = 10;
/** A capacity that is used less than this is irrelevant, and would flatten its chart. */
export const MIN_UTILIZATION = 0.1;

/** Lists the charts: what the clients saw, and then the possible causes, most telling first. */
export function listCharts(model: RunModel, load: LoadData): Chart[] {
  const { series = [] } = model.data.head;
  const stationChart = chartStationLoad(model, load);
  const seriesCharts = series
    .filter((one) => !isCacheSeries(one))
    .filter(({ name }) => name !== SERIES.databaseReads || stationChart === null)
    .map((one) => ({ name: one.name, chart: chartSeries(model, load, one) }));
  const isMinor = ({ name, chart }: (typeof seriesCharts)[number]): boolean =>
    name === SERIES.databaseReads || (name === SERIES.inProgress && chart.limit === undefined);
  const hitRate: Chart = {
    title: 'Cache hit rate',
    unit: 'percent',
    lines: [{ label: 'hits', style: 'node-0', values: binHitRate(series, load.bins) }],
  };
  const charts = [
    chartRequests(load),
    hasUnequalKeys(load) ? chartKeys(load) : null,
    chartLatency(load),
    stationChart,
    hitRate,
    ...seriesCharts.filter((one) => !isMinor(one)).map(({ chart }) => chart),
    chartQueues(model, load),
    ...seriesCharts.filter(isMinor).map(({ chart }) => chart),
  ];
  return charts
    .filter((chart) => chart !== null)
    .filter(({ lines }) => lines.some(({ values }) => findMax(values) > 0))
    .slice(0, MAX_CHARTS);
}

function formatPeriod({ bins }: LoadData): string {
  const periodUs = getRatePeriodUs(bins);
  return `per ${periodUs === SECOND_US ? 'second' : formatLatency(periodUs)}`;
}

/** Converts a rate per second to the period of the charts. */
function scaleRate({ bins }: LoadData, perSecond: number): number {
  return (perSecond * getRatePeriodUs(bins)) / SECOND_US;
}

export function chartRequests(load: LoadData): Chart {
  const { offered, succeeded, rejected, unknown } = load.requests;
  const toLine = (label: string, style: string, counts: readonly number[]): Line => ({
    label,
    style,
    isArea: style !== 'offered',
    values: counts.map((count) => scaleRate(load, (count * SECOND_US) / load.bins.stepUs)),
  });
  const failures = [
    toLine('rejected', 'rejected', rejected),
    toLine('timed out or unknown', 'unknown', unknown),
  ];
  return {
    title: `Requests ${formatPeriod(load)}`,
    unit: 'count',
    lines: [
      toLine(load.isOpenLoop ? 'offered' : 'started', 'offered', offered),
      toLine('succeeded', 'succeeded', succeeded),
      ...failures.filter(({ values }) => findMax(values) > 0),
    ],
  };
}

export function chartLatency({ requests }: LoadData): Chart {
  return {
    title: 'Latency of successful requests',
    unit: 'us',
    lines: [
      { label: 'median', style: 'node-0', values: requests.medianUs },
      { label: 'p99', style: 'node-1', values: requests.p99Us },
    ],
  };
}

export function hasUnequalKeys({ keys }: LoadData): boolean {
  const totals = keys.map(({ totalPercent }) => totalPercent);
  return Math.max(...totals) - Math.min(...totals) >= MIN_KEY_DIFFERENCE;
}

/** Shows which requests kept working. */
export function chartKeys({ keys }: LoadData): Chart {
  const lines = keys.map(({ key, percents }, index) => ({
    label: key,
    style: `node-${index}`,
    values: percents,
  }));
  return { title: 'Success rate by key', unit: 'percent', lines };
}

/** Shows rates if all nodes have the same capacity, and otherwise percentages of it. */
function chartStationLoad(model: RunModel, load: LoadData): Chart | null {
  const capacities = load.stations.map(({ capacityPerSecond }) => capacityPerSecond);
  if (capacities.length === 0) return null;
  const listLines = (convert: (rate: number, capacity: number) => number): Line[] =>
    toNodeLines(
      model,
      load.stations.map(({ node, arrivalsPerSecond, capacityPerSecond }) => ({
        node,
        values: arrivalsPerSecond.map((rate) => convert(rate, capacityPerSecond)),
      })),
    );
  const lines = listLines((rate) => scaleRate(load, rate));
  const subject = lines.length === 1 ? lines[0]!.label : 'each server';
  const chart: Chart = { title: `Load on ${subject} ${formatPeriod(load)}`, unit: 'count', lines };
  if (Math.max(...capacities) >= Math.min(...capacities) * SAME_CAPACITY) {
    const percents = listLines((rate, capacity) => (100 * rate) / capacity);
    if (findMax(percents.flatMap(({ values }) => values)) > MAX_LOAD_PERCENT) return chart;
    const limit = { label: 'capacity', value: 100 };
    return { title: 'Load in percent of capacity', unit: 'percent', lines: percents, limit };
  }
  const value = scaleRate(load, capacities.reduce((sum, one) => sum + one) / capacities.length);
  if (findMax(lines.flatMap(({ values }) => values)) < value * MIN_UTILIZATION) return chart;
  return { ...chart, limit: { label: `capacity: ${formatRounded(value)}`, value } };
}

function chartQueues(model: RunModel, { stations }: LoadData): Chart {
  const queues = stations.filter(
    ({ waiting, queueLimit }) => findMax(waiting) >= Math.min(MIN_QUEUE_LENGTH, queueLimit || 1),
  );
  const lines = toNodeLines(
    model,
    queues.map(({ node, waiting }) => ({ node, values: waiting })),
  );
  const limits = queues.map(({ queueLimit }) => queueLimit);
  return { title: 'Queue length', unit: 'count', lines, ...toLimit('limit', limits) };
}

function chartSeries(model: RunModel, load: LoadData, series: FigureSeries): Chart {
  const { name, unit, nodes, isRate = false } = series;
  const lines = toNodeLines(
    model,
    nodes.map((one) => ({
      node: one.node,
      values: binSeries({ nodes: [one], isRate }, load.bins).map((value) =>
        isRate ? scaleRate(load, value) : value,
      ),
    })),
  );
  const title = name.replace(/per second$/, formatPeriod(load));
  const limits = name === SERIES.inProgress ? load.threadLimits.map(({ limit }) => limit) : [];
  return {
    title: title.charAt(0).toUpperCase() + title.slice(1),
    unit,
    lines,
    ...toLimit('thread limit', limits),
  };
}

/** Nodes with different limits get no line, because it would be wrong for some of them. */
function toLimit(name: string, limits: readonly (number | null)[]): Pick<Chart, 'limit'> {
  const [value = null] = limits;
  if (value === null || limits.some((limit) => limit !== value)) return {};
  return { limit: { label: `${name}: ${formatRounded(value, 6)}`, value } };
}

/** Gives the busiest nodes a line each, and the others one line for their highest value. */
export function toNodeLines({ names }: RunModel, nodes: readonly NodeValues[]): Line[] {
  const busiest = nodes.toSorted((a, b) => findMax(b.values) - findMax(a.values));
  const others = nodes.length > MAX_NODE_LINES ? busiest.splice(MAX_NODE_LINES - 1) : [];
  const lines = busiest
    .sort((a, b) => a.node - b.node)
    .map(({ node, values }) => ({ label: names[node]!, values }));
  if (others.length > 0)
    lines.push({
      label: `highest of ${others.length} others`,
      values: others[0]!.values.map((_, bin) => findMax(others.map(({ values }) => values[bin]!))),
    });
  return lines.map((line, index) => ({ ...line, style: `node-${index}` }));
}
