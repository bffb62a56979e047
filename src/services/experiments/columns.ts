// Splits stored data into columns, so that trials can be compared without pairing up their rows.

import { compareText, getOrCreate, isRecord } from '../../util/index.ts';
import type { Comparison } from './compare.ts';
import { findKey, isHashField, nameField } from './locations.ts';
import { ANY, toText } from './noise.ts';
import type { Places } from './observe.ts';
import type { Outcome } from './trial-runner.ts';

/** The values of one field in all rows of a table, or in all Redis keys of one pattern. */
export interface Column {
  readonly name: string;
  readonly place: string;
  /** The table, or the pattern of Redis keys. */
  readonly table: string;
  /** Its name in `acceptedDifferences`. In Redis, that is the whole key. */
  readonly location: string;
  /** Like `location`, but with the field of a Redis hash. */
  readonly field: string;
  /** It stands for the rows or list items themselves. Its name begins the names of their fields. */
  readonly isList: boolean;
  /** As JSON. A field that is null has no value. */
  readonly values: string[];
}

export type Columns = ReadonlyMap<string, Column>;

/** Learns the noise of each column, so that one random Redis value does not hide the other keys. */
export class ColumnReader {
  readonly #comparison: Comparison;
  readonly #base: Outcome;
  readonly #part: 'stored' | 'reads';
  /** The columns that all control runs have. Null if no name is generated. */
  #stableNames: ReadonlySet<string> | null = null;
  readonly #masks = new Map<string, (value: string) => string>();

  /** @param controls A serial trial and its control runs. */
  constructor(
    comparison: Comparison,
    controls: readonly Outcome[],
    part: 'stored' | 'reads' = 'stored',
  ) {
    this.#comparison = comparison.withoutLearning();
    this.#base = controls[0]!;
    this.#part = part;
    const readAll = (): Columns[] => controls.map((one) => this.read(one[part]));
    const named = readAll();
    const names = [...named[0]!.keys()];
    const stable = names.filter((name) => named.every((one) => one.has(name)));
    if (stable.length < names.length) this.#stableNames = new Set(stable);
    const all = readAll();
    for (const name of all[0]!.keys()) {
      const varies = (mask: (value: string) => string): boolean =>
        new Set(all.map((one) => getValues(one, name).map(mask).sort(compareText).join())).size > 1;
      if (varies(String)) this.#masks.set(name, varies(maskNumbers) ? maskAll : maskNumbers);
    }
  }

  read(places: Places): Columns {
    const columns = new Map<string, Column>();
    const cleaned = this.#comparison.clean({ ...this.#base, [this.#part]: places }, this.#part);
    for (const [place, rows] of Object.entries(cleaned))
      for (const row of [rows].flat()) {
        const pattern = findKey(row);
        const isStable = this.#stableNames?.has(`${place} ${pattern}/`) !== false;
        const key = pattern === null || isStable ? pattern : ANY;
        const add = (name: string, path: string[], value: unknown, isList: boolean): void => {
          const locate = (own: string): string => (own === '' ? place : `${own} in ${place}`);
          const whole = pattern === null ? path.join('.') : isStable ? pattern : '';
          const isInHash = pattern !== null && isStable && isHashField(path[0]);
          const column = getOrCreate(columns, name, () => ({
            name,
            place,
            table: `${place} ${key}`,
            location: locate(whole),
            field: locate(isInHash ? `${whole}.${path[0]!}` : whole),
            isList,
            values: [],
          }));
          column.values.push((this.#masks.get(name) ?? String)(toText(value)));
        };
        const visit = (value: unknown, name: string, path: string[], isItem: boolean): void => {
          if (isItem) add(name, path, ANY, true);
          if (Array.isArray(value)) for (const item of value) visit(item, `${name}[]/`, path, true);
          else if (isRecord(value))
            for (const [own, item] of Object.entries(value)) {
              const field = nameField([own]);
              visit(item, `${name}${field}/`, [...path, field], false);
            }
          else if (value !== null) add(`${name}=`, path, value, false);
        };
        visit(row, `${place} ${key}/`, [], true);
      }
    return columns;
  }
}

const maskAll = (): string => toText(ANY);

/** Keeps the wording of a text, without its amounts, times and ids. */
export function maskNumbers(value: string): string {
  return value.replaceAll(/[\w.+-]+/g, (word) => (/\d/.test(word) ? ANY : word));
}

export function getValues(columns: Columns, name: string): readonly string[] {
  return columns.get(name)?.values ?? [];
}

/** Returns NaN if the column is not numeric. Drivers return large numbers and decimals as text. */
export function sumValues(columns: Columns, name: string): number {
  return getValues(columns, name).reduce(
    (sum, value) => sum + Number(value.replaceAll('"', '')),
    0,
  );
}

/** Lists the values that a column has more often in one state than in another. */
export function listSurplus(one: Columns, other: Columns, name: string): string[] {
  const counts = new Map<string, number>();
  for (const value of getValues(other, name)) counts.set(value, (counts.get(value) ?? 0) + 1);
  return getValues(one, name).filter((value) => {
    const count = counts.get(value) ?? 0;
    counts.set(value, count - 1);
    return count <= 0;
  });
}

export function listDifferingColumns(one: Columns, other: Columns): [string, Column][] {
  return [...new Map([...one, ...other])].filter(
    ([name]) => listSurplus(one, other, name).length + listSurplus(other, one, name).length > 0,
  );
}
