import type { FigureSeries } from '../../../protocols/index.ts';
import { compareText } from '../../../util/index.ts';
import type { LoadData } from '../../../report/load/load-data.ts';
import { SECOND_US } from '../../../report/load/load-series.ts';
import type { RunModel } from '../../model/run-model.ts';
import { t } from '../../texts/translate.ts';
import { findMax } from './load-format.ts';

export interface Line {
  readonly label: string;
  /** The CSS class that gives the line its color and dash pattern. */
  readonly style: string;
  /** Areas are stacked in their order. */
  readonly isArea?: boolean;
  /** One value per bin, or null if nothing was measured. */
  readonly values: readonly (number | null)[];
}

export interface Chart {
  readonly title: string;
  readonly unit: FigureSeries['unit'];
  readonly lines: readonly Line[];
  /** Drawn as a horizontal line. */
  readonly limit?: { readonly label: string; readonly value: number };
  /** The axis reaches at least this value, so that several charts can share a scale. */
  readonly axisMax?: number;
}

interface NodeValues {
  readonly node: number;
  readonly values: readonly number[];
}

const MAX_NODE_LINES = 5;
/** Measured capacities that differ by less than this factor count as equal. */
export const SAME_CAPACITY = 1.1;
/** Success rates of keys that are closer than this, in percentage points, count as equal. */
const MIN_KEY_DIFFERENCE = 15;
/** A shorter queue is normal under random arrivals, and explains nothing. */
export const MIN_QUEUE_LENGTH = 10;

export function chartRequests(load: LoadData): Chart {
  const { offered, succeeded, rejected, unknown } = load.requests;
  const toLine = (label: string, style: string, counts: readonly number[]): Line => ({
    label,
    style,
    isArea: style !== 'offered',
    values: counts.map((count) => (count * SECOND_US) / load.bins.stepUs),
  });
  const failures = [
    toLine(t('rejected'), 'rejected', rejected),
    toLine(t('timed out or unknown'), 'unknown', unknown),
  ];
  return {
    title: t('Requests per second'),
    unit: 'count',
    lines: [
      toLine(load.isOpenLoop ? t('offered') : t('started'), 'offered', offered),
      toLine(t('succeeded'), 'succeeded', succeeded),
      ...failures.filter(({ values }) => findMax(values) > 0),
    ],
  };
}

export function chartLatency({ requests }: LoadData): Chart {
  return {
    title: t('Response time'),
    unit: 'us',
    lines: [
      { label: t('median'), style: 'node-0', values: requests.medianUs },
      { label: 'p99', style: 'node-1', values: requests.p99Us },
    ],
  };
}

export function hasUnequalKeys({ keys }: LoadData): boolean {
  const totals = keys.map(({ totalPercent }) => totalPercent);
  return Math.max(...totals) - Math.min(...totals) >= MIN_KEY_DIFFERENCE;
}

/** Shows which requests kept working. */
export function chartKeys({ keys }: LoadData): Chart {
  const lines = keys
    .toSorted((a, b) => compareText(a.key, b.key))
    .map(({ key, percents }, index) => ({
      label: key,
      style: `node-${index}`,
      values: percents,
    }));
  return { title: t('Success rate'), unit: 'percent', lines };
}

/** Gives the busiest nodes a line each, and the others one line for their highest value. */
export function toNodeLines({ names }: RunModel, nodes: readonly NodeValues[]): Line[] {
  const busiest = nodes.toSorted((a, b) => findMax(b.values) - findMax(a.values));
  const others = nodes.length > MAX_NODE_LINES ? busiest.splice(MAX_NODE_LINES - 1) : [];
  const lines = busiest
    .sort((a, b) => a.node - b.node)
    .map(({ node, values }) => ({ label: names[node]!, values }));
  if (others.length > 0)
    lines.push({
      label: t('highest of {count} others', { count: others.length }),
      values: others[0]!.values.map((_, bin) => findMax(others.map(({ values }) => values[bin]!))),
    });
  return lines.map((line, index) => ({ ...line, style: `node-${index}` }));
}
