import { describe, expect, it } from 'vitest';

import { HistoryBuilder } from '../../src/history/index.ts';
import { formatStoreMetrics } from '../../src/report/text/store-metrics.ts';
import type { RunResult } from '../../src/scenario/run/run-result.ts';
import { matchMessage } from '../message.ts';

function lines(values: Readonly<Record<string, number>>): string[] {
  const figures = Object.entries(values).map(([name, value]) => ({ name, unit: 'us', value }));
  return formatStoreMetrics(
    {
      figures,
      history: new HistoryBuilder().build(),
      scenario: { durationUs: 0 },
    } as unknown as RunResult,
    true,
  );
}

const BUSY = {
  requests: 45_678,
  answered: 45_001,
  'outage-max': 12_345_678,
  'larger-side-requests': 12_340,
  'larger-side-answered': 12_300,
  'larger-side-outage-max': 0,
  'smaller-side-requests': 13,
  'smaller-side-answered': 0,
  'smaller-side-outage-max': 1_499_000,
  reads: 34_012,
  'stale-reads': 1_234,
  'staleness-max': 410_400,
  'versions-behind-max': 1_203,
  'read-latency-median': 12_345,
  'read-latency-p99': 1_234_567,
  'write-latency-median': 900,
  'write-latency-p99': 900,
};

describe('the store metrics summary', () => {
  it('fits the width of a terminal', () => {
    expect(lines(BUSY)).toEqual([
      matchMessage('1,234', '34,012', '410 ms', '1,203'),
      '                               behind',
      matchMessage('45,001', '45,678'),
      '      partition: larger side   12,300 of 12,340',
      matchMessage(0, 13, '1.5 s'),
      '    read latency               median 12.3 ms, p99 1.23 s',
      '    write latency              900 us',
    ]);
    for (const line of lines(BUSY)) expect(line.length).toBeLessThanOrEqual(80);
  });

  it('is empty if there were no problems and few requests', () => {
    expect(lines({ requests: 4, answered: 4, 'outage-max': 5, 'read-latency-median': 5 })).toEqual(
      [],
    );
  });

  it('reports an outage that is much longer than the median latency', () => {
    const formatSide = (us: number) =>
      lines({ ...BUSY, 'larger-side-outage-max': us }).find((line) => line.includes('12,300'));
    expect(formatSide(40_000)).not.toContain('40 ms');
    expect(formatSide(640_000)).toContain('640 ms');
  });
});
