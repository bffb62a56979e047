import { describe, expect, it } from 'vitest';

import { computeMetrics } from '../../src/page/model/metrics.ts';
import { TimeSeries } from '../../src/protocols/kit/time-series.ts';
import { formatCharts } from '../../src/report/text/chart-lines.ts';
import { PLAIN } from '../../src/report/text/format.ts';
import { binSeries } from '../../src/report/text/series-peaks.ts';
import { chooseLoadBins } from '../../src/report/load/load-window.ts';
import type { RunResult } from '../../src/scenario/run/run-result.ts';
import { collectScenarioText } from '../page/collected-run.ts';

const scenario = (more: string): string => `
name: bursts
title: Bursts of requests
protocol: tiers
topology: { servers: [shop, db], clients: 1 }
config: { tiers: { shop: { asks: { db: {} } } } }
duration: 40s
liveness: none
${more}`;

/** Returns the seconds in which the terminal chart shows a bar. */
function findBusySeconds(result: RunResult, name: string): number[] {
  const line = formatCharts(result, PLAIN).find((one) => one.includes(name))!;
  const { fromUs, stepUs } = chooseLoadBins(result, 48);
  const bars = Array.from(line.split('│')[1]!);
  return bars.flatMap((bar, at) => (bar === ' ' ? [] : [Math.floor((fromUs + at * stepUs) / 1e6)]));
}

describe('charts of two short bursts', () => {
  const { result, open } = collectScenarioText(
    scenario('workload: { mix: { read: 1 }, arrivals: { at: [2s, 2s, 2s, 21s] } }'),
  );

  // These are the names of two series.
  it.each(['database reads per second', 'requests in progress'])(
    'show no "%s" between or after them in the terminal',
    (name) => {
      expect(findBusySeconds(result, name)).toEqual([2, 21]);
    },
  );

  it('end each concurrent operation at its own response', () => {
    const { model } = open;
    const { operations } = model.data.head;
    expect(operations.map(({ completeRow }) => model.timeUs(completeRow))).toEqual(
      operations.map(({ completeUs }) => completeUs),
    );
  });

  it('show both bursts and nothing else in the report', () => {
    const { series, binUs } = computeMetrics(open.model);
    const overlaps = (bin: number, startUs: number): boolean =>
      (bin + 1) * binUs > startUs && bin * binUs < startUs + 1_000_000;
    expect(series).toHaveLength(2);
    for (const { values } of series.flatMap(({ nodes }) => nodes)) {
      const busy = [...values.keys()].filter((bin) => (values[bin] ?? 0) > 0);
      const bursts = busy.map((bin) => [2e6, 21e6].find((startUs) => overlaps(bin, startUs)));
      expect([...new Set(bursts)]).toEqual([2e6, 21e6]);
    }
  });
});

it('a service that crashes has no requests in flight', () => {
  const { result } = collectScenarioText(
    scenario(`workload: { mix: { read: 1 }, arrivals: { at: [2s, 21s] } }
faults:
  - { id: stall, at: 1s, kind: pause, target: db }
  - { id: crash, at: 2200ms, kind: kill, target: shop }`),
  );
  expect(findBusySeconds(result, 'requests in progress')).toEqual([2]);
});

it('a gauge keeps its last value, not its peak, while nothing changes', () => {
  const gauge = new TimeSeries('queue', 'count', 10, 'most');
  gauge.add(0, 1, 9);
  gauge.add(0, 2, 4);
  gauge.add(0, 35, 1);
  expect(binSeries(gauge.series(), { fromUs: 0, stepUs: 10, count: 6 })).toEqual([
    9, 4, 4, 4, 1, 1,
  ]);
});

it('load that moves from one node to another is counted once', () => {
  const nodes = [
    { node: 0, points: [[15, 3]] },
    {
      node: 1,
      points: [
        [0, 3],
        [15, 0],
      ],
    },
  ] as const;
  expect(binSeries({ nodes }, { fromUs: 0, stepUs: 10, count: 3 })).toEqual([3, 3, 3]);
});
