import { figuresOf, figureTable, type FigureRows } from '../kit/figures.ts';
import type {
  Figure,
  FigureDefinition,
  FigureSeries,
  InvariantViolation,
} from '../kit/protocol.ts';

const FIGURES = {
  'window-median': [
    'us',
    'median time from the word that a write is done until all copies show it',
  ],
  'window-99th': ['us', '99th percentile of the time until all copies show a write that is done'],
  'window-max': ['us', 'longest time until all copies showed a write that was done'],
  'lost-writes': ['count', 'writes that were done, and that no copy has in the end'],
  failovers: ['count', 'how often another copy became the primary'],
} as const satisfies FigureRows;

export const figureRows: readonly FigureDefinition[] = figureTable(FIGURES);

/** How long a write that is done is not on all copies, and how many such writes are gone. */
export type CopyFigures = Readonly<Record<keyof typeof FIGURES, number>>;

/** Judges and measures the copies, whoever takes the writes. */
export interface StoreMonitor {
  unfinished(): readonly InvariantViolation[];
  /** The run is over. */
  ended(): void;
  /** Why this configuration may break the property, or null. */
  excuse(property: string): string | null;
  figures(): CopyFigures;
  /** How many writes that are done each copy does not show, over time. */
  behind(): FigureSeries['nodes'];
}

export function figures(monitor: StoreMonitor): readonly Figure[] {
  return figuresOf(FIGURES, monitor.figures());
}

export function series(monitor: StoreMonitor): readonly FigureSeries[] {
  return [{ name: 'writes that a copy is behind', unit: 'count', nodes: monitor.behind() }];
}

/** So many percent of the values are no greater; 0 when there are none. */
export function quantile(values: readonly number[], percent: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)] ?? 0;
}
