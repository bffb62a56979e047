import { describe, expect, it } from 'vitest';

import { TimeSeries } from '../../../src/protocols/kit/time-series.ts';
import { layOutAnnotations } from '../../../src/report/page/opening/load/annotation-rows.ts';
import {
  listAnnotations,
  type Annotation,
} from '../../../src/report/page/opening/load/annotations.ts';
import { listCharts } from '../../../src/report/page/opening/load/charts.ts';
import { createLoadPicture } from '../../../src/report/page/opening/load/load-picture.ts';
import { formatCharts } from '../../../src/report/text/chart-lines.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { binSeries } from '../../../src/report/text/series-peaks.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { collectScenario, collectScenarioText, type CollectedRun } from './collected-run.ts';

const STEADY = 'workload: { mix: { read: 1 }, arrivals: { perSecond: 40, spacing: even } }';

function collect(shop: string, more: string): CollectedRun {
  return collectScenarioText(`
name: load
title: Load
protocol: tiers
topology: { servers: [shop, db], clients: 1 }
config: { tiers: { shop: ${shop} } }
network: { latency: 1ms }
duration: 20s
${more}`);
}

const explain = ({ open }: CollectedRun): string => createLoadPicture(open)!.explanation!;

describe('a database that hangs behind a breaker', () => {
  const run = collect(
    '{ threads: 30, asks: { db: { timeout: 200ms, breaker: hystrix } } }',
    `${STEADY}\nfaults: [{ id: hang, kind: pause, target: db, at: 2s, for: 6s }]`,
  );
  const { model } = run.open;
  const load = model.data.head.load!;

  it('has one period for the open breaker, although a trial call opens it again', () => {
    const changes = listAnnotations(model, load.bins).filter(({ kind }) => kind === 'breaker');
    expect(changes.map(({ state }) => state)).toEqual(['opened', 'closed']);
    expect(changes[0]!.toUs).toBe(changes[1]!.fromUs);
  });

  it('is explained by its rates and times', () => {
    expect(explain(run)).toMatch(/from 40\/s .* at 2 s and recovered at .* opened at .* closed at/);
  });

  it('charts every request once, and the thread limit', () => {
    const { offered, succeeded, rejected, unknown, unanswered } = load.requests;
    const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b);
    expect(sum([...succeeded, ...rejected, ...unknown]) + unanswered).toBeCloseTo(sum(offered), -1);
    expect(listCharts(model, load).map(({ limit }) => limit?.value)).toContain(30);
  });
});

describe('an overloaded database', () => {
  const run = collect(
    '{ asks: { db: { timeout: 2s } } }',
    `${STEADY}\nliveness: none\ncapacity: { nodes: { db: { slots: 2, service: 100ms } } }`,
  );

  it('does not recover just because the last requests are still in flight', () => {
    expect(explain(run)).toContain('did not recover');
  });

  it('has its load and its capacity measured, without a change to the run', () => {
    const [station] = run.data.head.load!.stations;
    expect(station!.capacityPerSecond).toBe(20);
    expect(Math.max(...station!.arrivalsPerSecond)).toBe(40);
    expect(runScenario(run.result.scenario, { seed: '1' }).hash).toBe(run.result.hash);
  });
});

it('a recovery shortly before the end counts', () => {
  const fault = '{ id: hang, kind: pause, target: db, at: 2s, for: 17500ms }';
  const run = collect('{ asks: { db: { timeout: 10ms } } }', `${STEADY}\nfaults: [${fault}]`);
  expect(explain(run)).toContain('recovered at 19.5 s');
});

it('keys that fare differently get a success rate each', () => {
  const { model } = collect(
    '{ asks: { db: {} } }, db: { poisoned: [x] }',
    'workload: { mix: { write: 1 }, keys: 2, arrivals: { perSecond: 20 } }',
  ).open;
  const { lines } = listCharts(model, model.data.head.load!)[1]!;
  const peaks = lines.map(({ label, values }) => [label, Math.max(...values.map(Number))]);
  expect(Object.fromEntries(peaks)).toEqual({ x: 0, y: 100 });
});

it('a run without load has no load picture', () => {
  expect(createLoadPicture(collectScenario('raft/figure8').open)).toBeNull();
});

it('crowded annotations get shorter labels or none, and never overlap', () => {
  const annotations = Array.from({ length: 40 }, (_, row): Annotation => {
    const fromUs = row * row * 0.25;
    return {
      kind: 'mark',
      tone: 'plain',
      row,
      fromUs,
      toUs: fromUs,
      labels: ['a long label', 'short'],
    };
  });
  const geometry = {
    toX: (us: number) => us,
    widthPx: 400,
    measurePx: (text: string) => 7 * text.length,
  };
  const rows = layOutAnnotations(annotations, geometry);
  expect(rows.flat()).toHaveLength(40);
  for (const row of rows) {
    const edges = row.flatMap(({ label }) => (label === null ? [] : [label.extent]));
    const sorted = edges.toSorted((a, b) => a[0] - b[0]).flat();
    expect(sorted.length).toBeGreaterThan(4);
    expect([0, ...sorted, 400]).toEqual([0, ...sorted, 400].toSorted((a, b) => a - b));
  }
});

describe('the terminal charts', () => {
  it('zoom in on a burst, and print their time axis', () => {
    const { result } = collect(
      '{ asks: { db: {} } }',
      'workload: { mix: { read: 1 }, arrivals: { at: [9985ms, 9985ms, 10005ms] } }',
    );
    const lines = formatCharts(result, PLAIN);
    const findColumns = (name: string): number[] => {
      const bars = Array.from(lines.find((line) => line.includes(name))!.split('│')[1]!);
      return [...bars.keys()].filter((column) => bars[column] !== ' ');
    };
    expect(findColumns('requests')).toEqual([0, 20]);
    expect(findColumns('database reads')).toEqual([2, 22]);
    expect(lines.at(-1)).toMatch(/\(1 ms per column\) +9\.985 s .* 10\.01 s$/);
    expect(lines.at(-1)!.indexOf('9.985')).toBe(lines[0]!.indexOf('│') + 1);
  });

  it('fit a narrow terminal', () => {
    const lines = formatCharts(collect('{ asks: { db: {} } }', STEADY).result, {
      ...PLAIN,
      width: 80,
    });
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);
  });

  it('keep the rate and the peak of a series that has been coarsened', () => {
    const series = new TimeSeries('reads per second', 'count', 1_000_000, 'sum');
    for (let timeUs = 0; timeUs < 30_000_000; timeUs += 2_000) series.add(0, timeUs, 1);
    const bins = { fromUs: 0, stepUs: 15_000_000, count: 3 };
    expect(series.series().nodes[0]!.points.length).toBeLessThan(4_002);
    expect(binSeries(series.series(), bins)).toEqual([500, 500, 0]);
    expect(series.peak).toBe(500);
  });
});
