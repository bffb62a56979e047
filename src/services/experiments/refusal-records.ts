// Tells the record of a refused request from a part of its effect. A record is something that no
// step of a successful request writes, or that every request writes before it can be refused. What
// it is called never matters.

import {
  ColumnReader,
  listDifferingColumns,
  listSurplus,
  maskNumbers,
  sumValues,
  type Columns,
} from './columns.ts';
import type { Comparison } from './compare.ts';
import type { Places } from './observe.ts';
import type { Outcome } from './trial-runner.ts';

/** The stored data before a successful request, and at some point during or after it. */
export type Progress = readonly [before: Places, after: Places];

/** Whether a value that was added to a column shows a refusal. */
type MarkTest = (name: string, value: string) => boolean;

export class RefusalRecords {
  readonly #comparison: Comparison;
  readonly #controls: readonly Outcome[];
  readonly #reader: ColumnReader;
  readonly #successes: readonly (readonly [before: Columns, after: Columns])[];

  /** @param controls A serial trial and its control runs. */
  constructor(
    comparison: Comparison,
    controls: readonly Outcome[],
    successes: readonly Progress[],
  ) {
    const reader = new ColumnReader(comparison, controls);
    this.#comparison = comparison;
    this.#controls = controls;
    this.#reader = reader;
    this.#successes = successes.map(([before, after]) => [reader.read(before), reader.read(after)]);
  }

  /**
   * Whether records are all that the outcome adds to a trial without its refused requests.
   * @param steps For each of those requests, the stored data after each write when it succeeds.
   */
  explain(outcome: Outcome, serial: Outcome, steps: readonly (readonly Places[])[]): boolean {
    const statuses = outcome.responses.flatMap((one) => (one!.isSuccess ? [] : `${one!.status}`));
    const listRest = (reader: ColumnReader, part: 'stored' | 'reads', isMark: MarkTest) => {
      const [ours, theirs] = [reader.read(outcome[part]), reader.read(serial[part])];
      const places = this.#comparison.listDifferences(outcome, serial, [part]).map(([, at]) => at);
      return listUnrecorded(ours, theirs, places, isMark);
    };
    const marks = new Set<string>();
    const rest = listRest(this.#reader, 'stored', (name, value) => {
      const isMark = this.#showsRefusal(name, value, statuses);
      if (isMark) marks.add(value);
      return isMark;
    });
    const countsRefusals = ({ name, increase }: Unrecorded): boolean =>
      increase === statuses.length && this.#listWritten(name).length === 0;
    const common = this.#listCommonWrites(outcome, serial, steps);
    const isCommon = ({ name, increase, isAdded }: Unrecorded): boolean =>
      common.includes(name) && (isAdded || Math.abs(increase) === statuses.length);
    if (!rest.every((one) => countsRefusals(one) || isCommon(one))) return false;
    const reads = new ColumnReader(this.#comparison, this.#controls, 'reads');
    return listRest(reads, 'reads', (_, value) => marks.has(value)).length === 0;
  }

  /**
   * Lists the columns that the refused requests wrote exactly as successful ones do, before the
   * first write that they left out. A write after the refusal is a part of the effect.
   */
  #listCommonWrites(
    outcome: Outcome,
    serial: Outcome,
    steps: readonly (readonly Places[])[],
  ): string[] {
    const listChanged = (one: Places, other: Places): string[] =>
      listDifferingColumns(this.#reader.read(one), this.#reader.read(other)).map(([name]) => name);
    const unlikeSuccess = listChanged(outcome.stored, this.#controls[0]!.stored);
    const written = listChanged(outcome.stored, serial.stored);
    const isLeftOut = (name: string): boolean =>
      unlikeSuccess.includes(name) && !written.includes(name);
    return steps
      .flatMap((states) => {
        const changes = states.map((state) => listChanged(states[0]!, state));
        const refusedAt = changes.findIndex((names) => names.some(isLeftOut));
        return changes[refusedAt - 1] ?? [];
      })
      .filter((name) => !unlikeSuccess.includes(name));
  }

  /** Lists what successes add or remove. A refusal that puts a value back is no record. */
  #listWritten(name: string): string[] {
    return this.#successes.flatMap(([before, after]) => [
      ...listSurplus(after, before, name),
      ...listSurplus(before, after, name),
    ]);
  }

  /** Another amount or serial number shows nothing, because any partial effect has one. */
  #showsRefusal(name: string, value: string, statuses: readonly string[]): boolean {
    const written = this.#listWritten(name);
    if (written.includes(value)) return false;
    return (
      !written.map(maskNumbers).includes(maskNumbers(value)) ||
      value.split(/\W+/).some((word) => statuses.includes(word)) ||
      // MySQL and SQLite store booleans as numbers.
      (value === '0' && written.every((one) => one === '1'))
    );
  }
}

interface Unrecorded {
  readonly name: string;
  /** The growth of the column's sum, or NaN if it is not numeric. */
  readonly increase: number;
  /** Whether it differs only by added values. */
  readonly isAdded: boolean;
}

/** Lists the differences in these places, except for added rows and list items that each have a mark. */
function listUnrecorded(
  ours: Columns,
  theirs: Columns,
  places: readonly string[],
  isMark: MarkTest,
): Unrecorded[] {
  const changes = listDifferingColumns(ours, theirs).map(([name, { place, isList }]) => {
    const added = listSurplus(ours, theirs, name);
    const markCount = added.filter((value) => isMark(name, value)).length;
    return { name, place, isList, added, markCount, removed: listSurplus(theirs, ours, name) };
  });
  const records = changes.filter(
    (list) =>
      list.isList &&
      list.added.length > 0 &&
      changes.some(
        ({ name, added, markCount }) =>
          name.startsWith(list.name) && markCount >= Math.max(list.added.length, added.length),
      ),
  );
  // Rows that only exchange values differ in no column.
  const exchanged = places.filter((place) => changes.every((one) => one.place !== place));
  return [
    ...exchanged.map((name) => ({ name, increase: NaN, isAdded: false })),
    ...changes
      .filter(({ place }) => places.includes(place))
      .filter(
        ({ name, removed }) =>
          removed.length > 0 || !records.some((list) => name.startsWith(list.name)),
      )
      .map(({ name, removed }) => ({
        name,
        increase: sumValues(ours, name) - sumValues(theirs, name),
        isAdded: removed.length === 0,
      })),
  ];
}
