import { describe, expect, it } from 'vitest';
import { EXPORT_FORMATS } from '../../../src/report/export/formats.ts';
import { StreamingRun } from '../../../src/report/trace/streaming-run.ts';
import { recordRun } from '../../../src/report/trace/recorded-run.ts';
import { loadBundledScenario } from '../trace/recorded.ts';
import { exportRun } from './export-text.ts';

describe('a streaming export', () => {
  const scenario = { ...loadBundledScenario('raft/default-faults'), durationUs: 8_000_000 };
  const whole = recordRun(scenario, { seed: '3' });

  it.each(['jsonl', 'csv'])('%s: equals the export of the finished run', (format) => {
    const run = new StreamingRun(scenario, { seed: '3' });
    const write = EXPORT_FORMATS[format]!.follow!({ table: 'events' })!;
    const text = [...write(run)].join('');
    expect(text === exportRun(whole, format, { table: 'events' }).text).toBe(true);
    expect(run.end().hash).toBe(whole.result.hash);
  });

  it('discards the payloads of rows that were read', () => {
    const run = new StreamingRun(scenario, { seed: '3' });
    const { trace } = run.result;
    const kept = [...run.rows()].filter((row) => trace.row(row).payload !== undefined);
    expect(kept.length).toBeLessThan(trace.rows / 2);
    expect(trace.rows).toBe(whole.result.trace.rows);
  });

  it('is not available for tables that need the finished run', () => {
    expect(EXPORT_FORMATS['csv']!.follow!({ table: 'metrics' })).toBeNull();
  });
});
