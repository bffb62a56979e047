import type { TimeBins } from '../../../report/text/series-peaks.ts';
import { hasUnequalKeys, type Chart } from './charts.ts';
import { findPeak } from './draw-chart.ts';
import type { PictureInput } from '../live-picture.ts';
import { CHARTS, listBinEnds } from './chart-catalogue.ts';

type ChartName = keyof typeof CHARTS;

const MAX_CHARTS = 3;

/** The charts that explain a metric. The first match applies. */
const TOPIC_CHARTS: readonly (readonly [RegExp, ...ChartName[]])[] = [
  [/^(failure|breaker-rejection)-latency/, 'failures', 'threads'],
  [/-availability$|-key-/, 'keys', 'requests'],
  [/throughput|^availability$|^rejected-by-server$/, 'requests', 'load'],
  [/-(requests|utilization)$/, 'load'],
  [/thread|in-flight|concurrency|breaker/, 'requests', 'threads'],
  [/latency|^pages-/, 'latency'],
  [/^queued/, 'queue'],
  [/^stale|^promises-kept$|^linearizable$/, 'stale'],
  [/^data-reads|absent-key/, 'reads', 'hits'],
  [/^computations$/, 'computations'],
  [/^expired-in-memory$/, 'expired'],
  [/^expired-on-lookup$/, 'lookups'],
  [/^sweep/, 'sweeps'],
  [/^cache/, 'hits'],
];

/** Returns the time axis that covers all compared runs under load. */
export function getSharedBins({ runs }: PictureInput): TimeBins {
  const all = runs.flatMap(({ model }) => model.data.head.load?.bins ?? []);
  const fromUs = Math.min(...all.map((bins) => bins.fromUs));
  const stepUs = Math.min(...all.map((bins) => bins.stepUs));
  const endUs = Math.max(...all.map((bins) => bins.fromUs + bins.count * bins.stepUs));
  return { fromUs, stepUs, count: Math.ceil((endUs - fromUs) / stepUs) };
}

/** Chooses the charts, most relevant first. Compared runs get the same charts and scales. */
export function chooseCharts(input: PictureInput): Chart[] {
  const models = input.runs
    .map(({ model }) => model)
    .filter(({ data }) => data.head.load !== undefined);
  const { model } = input.run;
  const charts: Chart[] = [];
  for (const name of rankCharts(input)) {
    const all = models.map((other): Chart => CHARTS[name](other, other.data.head.load!));
    const axisMax = Math.max(
      ...all.flatMap(({ lines, limit }) => [findPeak(lines), limit?.value ?? 0]),
    );
    if (axisMax > 0) charts.push({ ...all[models.indexOf(model)]!, axisMax });
    if (charts.length === MAX_CHARTS) break;
  }
  return charts.map((chart) => resample(chart, model.data.head.load!.bins, getSharedBins(input)));
}

/** Whether some run serves one feature much better than another. */
export function comparesKeys(runs: PictureInput['runs']): boolean {
  return runs.flatMap(({ model }) => model.data.head.load ?? []).some(hasUnequalKeys);
}

function rankCharts({ runs, topics }: PictureInput): Set<ChartName> {
  const heads = runs.map(({ model }) => model.data.head);
  const required = heads.flatMap(({ figures = [] }) =>
    figures.filter(({ isRequired }) => isRequired),
  );
  return new Set<ChartName>([
    ...findCharts(topics).slice(0, 1),
    ...(comparesKeys(runs) ? (['keys'] as const) : []),
    ...findCharts(topics),
    ...(topics.length > 0 ? (['hits'] as const) : []),
    ...findCharts(required.map(({ name }) => name)),
    ...(['requests', 'load', 'hits', 'latency'] as const),
  ]);
}

/** Lists the main chart of each metric, and then their second charts. */
function findCharts(metrics: readonly string[]): ChartName[] {
  const matches = metrics.map((metric) => TOPIC_CHARTS.find(([pattern]) => pattern.test(metric)));
  return [...matches.map((match) => match?.[1]), ...matches.map((match) => match?.[2])].filter(
    (name) => name !== undefined,
  );
}

function resample(chart: Chart, from: TimeBins, to: TimeBins): Chart {
  const sources = listBinEnds(to).map((endUs) =>
    Math.floor((endUs - to.stepUs / 2 - from.fromUs) / from.stepUs),
  );
  return {
    ...chart,
    lines: chart.lines.map((line) => ({
      ...line,
      values: sources.map((bin) => line.values[bin] ?? null),
    })),
  };
}
