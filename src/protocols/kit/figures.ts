import type { Figure, FigureDefinition } from './protocol.ts';

/** What a protocol measures, by name: the unit, and what it counts or measures in a few words. */
export type FigureRows<Name extends string = string> = Readonly<
  Record<Name, readonly [unit: Figure['unit'], sentence: string]>
>;

// What several protocols measure.
export const MESSAGES = ['count', 'messages that were sent for the work'] as const;
export const FORCED_WRITES = [
  'count',
  'writes that had to be on a disk before work went on',
] as const;
export const AUDITS = ['count', 'reads of all accounts at once that were answered'] as const;
export const TORN_AUDITS = [
  'count',
  'reads of all accounts that saw half of a change, and did not add up',
] as const;

/** The rows for `list`, for `require:` and its errors. */
export function figureTable(rows: FigureRows): readonly FigureDefinition[] {
  return Object.entries(rows).map(([name, [unit, sentence]]) => ({ name, unit, sentence }));
}

/** The figures of one run, in the order of `rows`, which may be units alone; every name has its value. */
export function figuresOf<Name extends string>(
  rows: Readonly<Record<Name, Figure['unit'] | FigureRows[string]>>,
  values: Readonly<Record<Name, number>>,
): readonly Figure[] {
  const names = Object.keys(rows) as Name[];
  return names.map((name) => {
    const row: Figure['unit'] | FigureRows[string] = rows[name];
    return { name, unit: typeof row === 'string' ? row : row[0], value: values[name] };
  });
}
