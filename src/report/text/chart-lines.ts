import type { Figure } from '../../protocols/kit/protocol.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import { formatTable } from '../../util/text/table.ts';
import { grouped, type Style } from './format.ts';
import { shortTime } from './measure-lines.ts';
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
export function chartLines(result: RunResult, style: Style): string[] {
  if (result.scenario.workload?.arrivals === undefined || result.virtualUs === 0) return [];
  const charts = [...requestCharts(result), ...seriesCharts(result)].filter(({ values }) =>
    values.some((value) => value > 0),
  );
  const rows = charts.map((chart) => [chart.name, chartText(chart, style)]);
  return formatTable(rows, { indent: 4 });
}

function chartText({ unit, values }: Chart, { ascii }: Style): string {
  const bars = ascii ? ASCII_BARS : BARS;
  const most = Math.max(...values);
  const drawn = values.map((value) =>
    value === 0 ? ' ' : bars[Math.min(7, Math.floor((8 * value) / most))]!,
  );
  const text = unit === 'us' ? shortTime(most) : grouped(Math.round(most));
  return `${drawn.join('')}  max ${text}`;
}

function requestCharts({ history, virtualUs }: RunResult): Chart[] {
  const cellUs = virtualUs / CELLS;
  const asked = new Array<number>(CELLS).fill(0);
  const answered = new Array<number>(CELLS).fill(0);
  const tookUs = Array.from({ length: CELLS }, (): number[] => []);
  const cellOf = (timeUs: number): number => Math.min(CELLS - 1, Math.floor(timeUs / cellUs));
  for (const { status, invokeTimeUs, completeTimeUs } of history.operations()) {
    asked[cellOf(invokeTimeUs)]! += SECOND_US / cellUs;
    if (status !== 'ok') continue;
    answered[cellOf(completeTimeUs)]! += SECOND_US / cellUs;
    tookUs[cellOf(invokeTimeUs)]!.push(completeTimeUs - invokeTimeUs);
  }
  return [
    { name: 'requests/s', unit: 'count', values: asked },
    { name: 'successes/s', unit: 'count', values: answered },
    { name: 'p99 latency', unit: 'us', values: tookUs.map(slowest) },
  ];
}

function slowest(tookUs: number[]): number {
  tookUs.sort((a, b) => a - b);
  return tookUs[Math.ceil(0.99 * tookUs.length) - 1] ?? 0;
}

function seriesCharts({ world, virtualUs }: RunResult): Chart[] {
  return world.series().map(({ name, unit, nodes }) => ({
    name,
    unit,
    values: findPeaks(nodes, virtualUs / CELLS, CELLS),
  }));
}
