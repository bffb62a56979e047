import type { FigureSeries, InvariantViolation, MetricValues } from '../kit/protocol.ts';

export const METRICS = {
  'window-median': {
    unit: 'us',
    description: 'median time from the word that a write is done until all copies show it',
  },
  'window-99th': {
    unit: 'us',
    description: '99th percentile of the time until all copies show a write that is done',
  },
  'window-max': {
    unit: 'us',
    description: 'longest time until all copies showed a write that was done',
  },
  'lost-writes': {
    unit: 'count',
    description: 'writes that were done, and that no copy has in the end',
  },
  failovers: { unit: 'count', description: 'how often another copy became the primary' },
} as const;

/** How long a write that is done is not on all copies, and how many such writes are gone. */
export type CopyFigures = MetricValues<typeof METRICS>;

/** Judges and measures the copies, whoever takes the writes. */
export interface StoreMonitor {
  unfinished(): readonly InvariantViolation[];
  /** The run is over. */
  ended(): void;
  /** Why this configuration may break the property, or null. */
  excuse(property: string): string | null;
  measure(): CopyFigures;
  /** How many writes that are done each copy does not show, over time. */
  behind(): FigureSeries['nodes'];
}

export function series(monitor: StoreMonitor): readonly FigureSeries[] {
  return [{ name: 'writes that a copy is behind', unit: 'count', nodes: monitor.behind() }];
}

/** So many percent of the values are no greater; 0 when there are none. */
export function quantile(values: readonly number[], percent: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)] ?? 0;
}
