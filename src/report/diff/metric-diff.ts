import type { Figure } from '../../protocols/index.ts';
import { formatMetric } from '../../scenario/index.ts';
import { formatTable } from '../../util/index.ts';

/**
 * A metric that differs between two runs, formatted as text. A side is null if that run did not
 * measure it.
 */
export interface MetricDifference {
  readonly name: string;
  readonly a: string | null;
  readonly b: string | null;
}

/** Lists the metrics that differ, in the order of the first run. */
export function diffMetrics(
  a: readonly Figure[],
  b: readonly Figure[],
): readonly MetricDifference[] {
  const names = new Set([...a, ...b].map(({ name }) => name));
  const formatMetricIn = (metrics: readonly Figure[], name: string): string | null => {
    const metric = metrics.find((one) => one.name === name);
    return metric === undefined ? null : formatMetric(metric);
  };
  return [...names]
    .map((name) => ({ name, a: formatMetricIn(a, name), b: formatMetricIn(b, name) }))
    .filter((one) => one.a !== one.b);
}

/** Formats the differing metrics as a table. Returns no lines if neither run has metrics. */
export function formatMetricDiff(a: readonly Figure[], b: readonly Figure[]): readonly string[] {
  if (a.length + b.length === 0) return [];
  const rows = diffMetrics(a, b);
  if (rows.length === 0) return ['The metrics are the same.'];
  const cells = [
    ['', 'A', 'B'],
    ...rows.map((row) => [row.name, row.a ?? 'not measured', row.b ?? 'not measured']),
  ];
  return ['Metrics:', ...formatTable(cells, { indent: 2 })];
}
