import { describe, expect, it } from 'vitest';

import { STORE_METRICS } from '../../../src/scenario/metrics/store-metric-table.ts';
import { percentile, measureStore } from '../../../src/scenario/metrics/store-metrics.ts';
import type { StoreRun } from '../../../src/scenario/metrics/store-run.ts';
import { matchMessage } from '../../message.ts';
import { property, runToy, WORKLOAD } from '../run-toy.ts';
import { buildStoreRun } from './store-run.ts';

function measure(run: StoreRun): Readonly<Record<string, number>> {
  return Object.fromEntries(measureStore(run).map(({ name, value }) => [name, value]));
}

describe('store metrics', () => {
  it('measure staleness in time and in missed writes', () => {
    const run = buildStoreRun([
      [0, 'write', 1, 10, 15],
      [0, 'write', 2, 20, 25],
      [0, 'write', 3, 30, 35],
      [1, 'read', 1, 125, 130],
      [1, 'read', 3, 140, 145],
    ]);
    expect(measure(run)).toMatchObject({
      reads: 2,
      'stale-reads': 1,
      'stale-reads-share': 50,
      'staleness-max': 100_000,
      'versions-behind-max': 2,
    });
  });

  it('count request outcomes, excluding the liveness phase', () => {
    const run = buildStoreRun([
      [0, 'write', 1, 10, 20],
      [0, 'write', 2, 30, 40, 'fail'],
      [0, 'write', 3, 50, 150, 'info'],
      [1, 'write', 4, 60],
      [2, 'read', 1, 600, 610],
    ]);
    expect(measure(run)).toMatchObject({
      requests: 4,
      answered: 1,
      refused: 1,
      unanswered: 2,
      availability: 25,
    });
  });

  it('omit a request that the end of the run cut short', () => {
    const run = buildStoreRun(
      [
        [0, 'write', 1, 10, 20],
        [0, 'write', 2, 95],
        [1, 'write', 3, 40],
      ],
      { workloadEndUs: 100_000, endUs: 100_000 },
    );
    // The slowest response took 10 ms, so a request pending for 5 ms may still succeed.
    expect(measure(run)).toMatchObject({ requests: 2, answered: 1, unanswered: 1 });
  });

  it('measure the longest outage while requests were pending', () => {
    const run = buildStoreRun([
      [0, 'write', 1, 10, 20],
      // A period without requests is not an outage.
      [0, 'write', 2, 300, 310, 'fail'],
      [1, 'write', 3, 320, 420],
    ]);
    expect(measure(run)['outage-max']).toBe(120_000);
  });

  it('attribute requests to the sides of a partition', () => {
    const run = buildStoreRun(
      [
        [0, 'write', 1, 10, 20],
        [0, 'write', 2, 110, 120],
        [1, 'write', 3, 110],
        [2, 'read', 1, 110, 115],
        [2, 'read', 2, 120, 125],
      ],
      {
        partitions: [
          {
            startUs: 100_000,
            endUs: 200_000,
            sides: ['larger', 'smaller', 'larger', 'smaller', 'both'],
          },
        ],
        peers: [0, 0, 1, 1, 0],
      },
    );
    expect(measure(run)).toMatchObject({
      'larger-side-requests': 2,
      'larger-side-answered': 2,
      'larger-side-availability': 100,
      'smaller-side-requests': 2,
      'smaller-side-answered': 1,
      'smaller-side-availability': 50,
    });
  });

  it("start a side's outage with the partition if a request was pending then", () => {
    const run = buildStoreRun(
      [
        [0, 'read', null, 90, 170, 'fail'],
        [0, 'read', null, 175, 180],
      ],
      {
        partitions: [{ startUs: 100_000, endUs: 200_000, sides: ['larger', 'smaller', 'larger'] }],
      },
    );
    expect(measure(run)).toMatchObject({
      'larger-side-requests': 1,
      'larger-side-outage-max': 80_000,
    });
  });

  it('have the outage of a side whose only request was pending throughout', () => {
    const run = buildStoreRun([[0, 'write', 1, 90, 300]], {
      partitions: [{ startUs: 100_000, endUs: 200_000, sides: ['larger', 'smaller', 'larger'] }],
    });
    expect(measure(run)['larger-side-outage-max']).toBe(100_000);
  });

  it('do not count a response that arrives after the partition for its side', () => {
    const run = buildStoreRun([[0, 'write', 1, 110, 300]], {
      partitions: [{ startUs: 100_000, endUs: 200_000, sides: ['larger', 'smaller', 'smaller'] }],
    });
    expect(measure(run)).toMatchObject({ answered: 1, 'smaller-side-answered': 0 });
  });

  it('measure latency overall and before the first fault', () => {
    const run = buildStoreRun(
      [
        [0, 'read', null, 10, 12],
        [0, 'write', 1, 20, 24],
        [0, 'read', 1, 50, 90],
        [0, 'write', 2, 100, 180, 'info'],
      ],
      { firstFaultUs: 40_000 },
    );
    expect(measure(run)).toMatchObject({
      'read-latency-median': 2_000,
      'read-latency-p99': 40_000,
      'read-latency-p99-fault-free': 2_000,
      'write-latency-p99': 4_000,
    });
  });

  it('omit metrics that have no data', () => {
    expect(measureStore(buildStoreRun([]))).toEqual([]);
    const names = measureStore(buildStoreRun([[0, 'write', 1, 10, 20]])).map(({ name }) => name);
    expect(names).not.toContain('reads');
    expect(names).not.toContain('larger-side-availability');
  });

  it('never round availability up to 100%', () => {
    const many = Array.from({ length: 2_000 }, (_, at) => {
      const ms = at / 10;
      return [0, 'write', at, ms, ms + 0.05, at === 7 ? 'fail' : 'ok'] as const;
    });
    expect(measure(buildStoreRun(many))).toMatchObject({ availability: 99.9 });
  });
});

describe('percentile', () => {
  it('uses the nearest rank', () => {
    const values = Array.from({ length: 200 }, (_, index) => index + 1);
    expect([percentile(values, 50), percentile(values, 99), percentile([7], 99)]).toEqual([
      100, 198, 7,
    ]);
  });
});

describe('the metrics of a run', () => {
  it.each(['1', '2', '3'])('add up, seed %s', (seed) => {
    const nemesis = 'nemesis: { profile: default, gap: [10ms, 40ms] }';
    const result = runToy([WORKLOAD, nemesis], { seed });
    const values = Object.fromEntries(result.figures.map(({ name, value }) => [name, value]));
    const { requests = 0, answered = 0, refused = 0, unanswered = 0 } = values;
    expect(requests).toBeGreaterThan(0);
    expect(answered + refused + unanswered).toBe(requests);
  });

  it('have their names, units and descriptions in one table', () => {
    const known = new Map(STORE_METRICS.map(({ name, unit }) => [name, unit]));
    for (const { name, unit } of runToy([WORKLOAD]).figures) expect(known.get(name)).toBe(unit);
    for (const { sentence } of STORE_METRICS) expect(sentence).not.toBe('');
  });
});

describe('a metric bound', () => {
  const checkBound = (bound: string): string => {
    const result = runToy([WORKLOAD, `require: { metrics: { ${bound} } }`]);
    return property(result, 'expectations-met').sentence;
  };

  it('fails the run if it is exceeded', () => {
    expect(checkBound('availability: { atLeast: 100 }')).toBe('');
    expect(checkBound('read-latency-p99: { atMost: 1ms }')).toEqual(
      matchMessage('read-latency-p99', '1 ms', '2 ms'),
    );
  });

  it('fails if the metric could not be measured', () => {
    expect(checkBound('larger-side-availability: { atLeast: 90 }')).toEqual(
      matchMessage('larger-side-availability'),
    );
  });
});
