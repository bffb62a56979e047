import { COLUMNS, type Column, SCHEMES } from '../speed/shootout-bench.ts';
import { formatDuration } from '../../report/text/format.ts';
import { formatTable } from '../../util/text/table.ts';

const HEADS: Readonly<Record<Column, string>> = {
  latencyP50Us: 'p50',
  latencyP99Us: 'p99',
  lockTimeMeanUs: 'locked',
  messagesPerOperation: 'messages',
  forcedWritesPerOperation: 'fsyncs',
  operationsPerSecond: 'ok/s',
  operationsPerSecondContended: 'ok/s 2 keys',
  abortedPercentContended: 'aborted',
  tornAuditsPercent: 'torn audits',
  handlers: 'handlers',
};

/** Formats the table of `bench shootout`, with a row for each scheme. */
export function shootoutText(metrics: Readonly<Record<string, number>>): string[] {
  const rows = [
    ['scheme', ...COLUMNS.map((column) => HEADS[column])],
    ...SCHEMES.map(({ name }) => [
      name,
      ...COLUMNS.map((column) => cell(column, metrics[`${name}.${column}`]!)),
    ]),
  ];
  return formatTable(rows, { alignRightFrom: 1 });
}

function cell(column: Column, value: number): string {
  if (column.endsWith('Us')) return formatDuration(value);
  return column.includes('Percent') ? `${value}%` : String(value);
}
