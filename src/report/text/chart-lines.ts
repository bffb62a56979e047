import type { Figure } from '../../protocols/kit/protocol.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import { formatTable } from '../../util/text/table.ts';
import { formatNumber, type Style } from './format.ts';
import { formatShortDuration } from './store-metrics.ts';
import { findPeaks } from './series-peaks.ts';

const CELLS = 40;
const SECOND_US = 1_000_000;
const BARS = '▁▂▃▄▅▆▇█';
const ASCII_BARS = '_.:-=+*#';

interface Chart {
  readonly name: string;
  readonly unit: Figure['unit'];
  /** One value for each chart cell, from the start of the run to its end. */
  readonly values: readonly number[];
}

/**
 * Draws a sparkline for each time series of an open-loop workload. A closed-loop workload gets
 * none, because its request rate only mirrors its response rate.
 */
export function formatCharts(result: RunResult, style: Style): string[] {
  if (result.scenario.workload?.arrivals === undefined || result.virtualUs === 0) return [];
  const charts = [...requestCharts(result), ...seriesCharts(result)].filter(({ values }) =>
    values.some((value) => value > 0),
  );
  const rows = charts.map((chart) => [chart.name, formatChart(chart, style)]);
  return formatTable(rows, { indent: 4 });
}

function formatChart({ unit, values }: Chart, { ascii }: Style): string {
  const bars = ascii ? ASCII_BARS : BARS;
  const max = Math.max(...values);
  const cells = values.map((value) =>
    value === 0 ? ' ' : bars[Math.min(7, Math.floor((8 * value) / max))]!,
  );
  const text = unit === 'us' ? formatShortDuration(max) : formatNumber(Math.round(max));
  return `${cells.join('')}  max ${text}`;
}

function requestCharts({ history, virtualUs }: RunResult): Chart[] {
  const cellUs = virtualUs / CELLS;
  const requested = new Array<number>(CELLS).fill(0);
  const succeeded = new Array<number>(CELLS).fill(0);
  const latenciesUs = Array.from({ length: CELLS }, (): number[] => []);
  const getCell = (timeUs: number): number => Math.min(CELLS - 1, Math.floor(timeUs / cellUs));
  for (const { status, invokeTimeUs, completeTimeUs } of history.operations()) {
    requested[getCell(invokeTimeUs)]! += SECOND_US / cellUs;
    if (status !== 'ok') continue;
    succeeded[getCell(completeTimeUs)]! += SECOND_US / cellUs;
    latenciesUs[getCell(invokeTimeUs)]!.push(completeTimeUs - invokeTimeUs);
  }
  return [
    { name: 'requests/s', unit: 'count', values: requested },
    { name: 'successes/s', unit: 'count', values: succeeded },
    { name: 'p99 latency', unit: 'us', values: latenciesUs.map(computeP99) },
  ];
}

function computeP99(latenciesUs: number[]): number {
  latenciesUs.sort((a, b) => a - b);
  return latenciesUs[Math.ceil(0.99 * latenciesUs.length) - 1] ?? 0;
}

function seriesCharts({ world, virtualUs }: RunResult): Chart[] {
  return world.series().map(({ name, unit, nodes }) => ({
    name,
    unit,
    values: findPeaks(nodes, virtualUs / CELLS, CELLS),
  }));
}
