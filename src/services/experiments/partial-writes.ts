// Finds the writes that a fault has lost, repeated or left behind. The count of attempts and the
// record of a failure are none of these.

import { compareText } from '../../util/index.ts';
import {
  getValues,
  listDifferingColumns,
  listSurplus,
  sumValues,
  type Column,
  type ColumnReader,
  type Columns,
} from './columns.ts';
import { ANY, toText } from './noise.ts';
import type { Places } from './observe.ts';
import { isLabel } from './traces.ts';

/** The stored data of each trial. */
export interface WriteStates {
  readonly outcome: Places;
  /** The trials that send the request without a fault. */
  readonly done: readonly Places[];
  readonly omitted: Places;
  /** The data at the moment of the fault. */
  readonly atFault: Places;
  /** Further trials without a fault, which show what a restart or a retry writes on its own. */
  readonly controls: readonly Places[];
}

export class PartialWrites {
  readonly #outcome: Columns;
  readonly #done: readonly Columns[];
  readonly #omitted: Columns;
  readonly #atFault: Columns;
  readonly #controls: readonly Columns[];
  readonly #isReadable: (column: Column) => boolean;

  constructor(reader: ColumnReader, { outcome, done, omitted, atFault, controls }: WriteStates) {
    this.#outcome = reader.read(outcome);
    this.#done = done.map((one) => reader.read(one));
    this.#omitted = reader.read(omitted);
    this.#atFault = reader.read(atFault);
    this.#controls = controls.map((one) => reader.read(one));
    // A place is absent if it is locked, or if it does not exist until its first write.
    this.#isReadable = ({ place }) =>
      !(place in omitted) || [outcome, ...done].every((stored) => place in stored);
  }

  /** The columns that lack a write which every undisturbed trial has. */
  get lost(): Column[] {
    return this.#listWritten((name, done) => {
      const count = (columns: Columns): number => getValues(columns, name).length;
      const unexpected = listSurplus(this.#outcome, done, name);
      const keepsValueOf = (earlier: Columns): boolean =>
        listSurplus(earlier, done, name).some((value) => unexpected.includes(value));
      const lacksInsert = count(done) > Math.max(count(this.#outcome), count(this.#omitted));
      // The request may create the row that it updates, which `omitted` then lacks.
      const lacksUpdate =
        listSurplus(done, this.#outcome, name).length > 0 && keepsValueOf(this.#atFault);
      return lacksInsert || lacksUpdate || keepsValueOf(this.#omitted);
    });
  }

  /** The columns with a copy of an inserted row, or with an amount that was applied twice. */
  get repeated(): Column[] {
    const [outcome, omitted] = [this.#outcome, this.#omitted];
    return this.#listWritten((name, done) => {
      if (this.#isInControl(name)) return false;
      if (outcome.get(name)?.isList !== true) {
        const [before, after] = [sumValues(omitted, name), sumValues(done, name)];
        const step = after - before;
        // A step of 1 may count attempts, which a retry raises by design.
        const isAmount = step !== 0 && step !== 1;
        return isAmount && Math.abs((sumValues(outcome, name) - after) / step - 1) < 1e-9;
      }
      const isCopy = (field: string): boolean => {
        const written = listSurplus(done, omitted, field);
        return listSurplus(outcome, done, field).every((value) => written.includes(value));
      };
      return (
        listSurplus(outcome, done, name).length > 0 &&
        [...outcome.keys()].filter((field) => field.startsWith(name)).every(isCopy)
      );
    });
  }

  /** The columns that keep a write of the request, outside the tables that record its failure. */
  get kept(): Column[] {
    const [outcome, omitted] = [this.#outcome, this.#omitted];
    const steps = [this.#atFault, ...this.#done];
    const changes = listDifferingColumns(outcome, omitted);
    const hasNewLabel = (name: string): boolean =>
      getValues(outcome, name).some(
        (value) =>
          isLabel(value) &&
          [omitted, ...steps].every((one) => !getValues(one, name).includes(value)),
      );
    const marked = changes.filter(([name]) => hasNewLabel(name)).map(([, { table }]) => table);
    const isOwn = (name: string, step: Columns): boolean => {
      const [added, removed] = [listSurplus(step, omitted, name), listSurplus(omitted, step, name)];
      return (
        listSurplus(outcome, omitted, name).some((value) => added.includes(value)) ||
        listSurplus(omitted, outcome, name).some((value) => removed.includes(value))
      );
    };
    // A time or a token that the request clears again is a lease. The later requests test whether it ends.
    const isLease = (name: string, { isList }: Column): boolean =>
      !isList &&
      listSurplus(this.#done[0]!, omitted, name).length === 0 &&
      listSurplus(outcome, omitted, name).length > 0 &&
      listSurplus(outcome, omitted, name).every((value) => value === toText(ANY));
    return listOutermost(
      changes.filter(
        ([name, column]) =>
          this.#isReadable(column) &&
          !marked.includes(column.table) &&
          !isLease(name, column) &&
          steps.some((step) => isOwn(name, step)),
      ),
    ).filter(({ name }) => !this.#isInControl(name));
  }

  /** Names the columns in which a refused request makes the same write as a successful one. */
  listCommon(before: Columns, after: Columns): string[] {
    const [done, omitted] = [this.#done[0]!, this.#omitted];
    const describeWrite = (from: Columns, to: Columns, name: string): string => {
      const step = sumValues(to, name) - sumValues(from, name);
      return Number.isNaN(step) ? listSurplus(to, from, name).sort(compareText).join() : `${step}`;
    };
    const isSame = (name: string): boolean =>
      describeWrite(before, after, name) === describeWrite(omitted, done, name);
    const written = listDifferingColumns(done, omitted).map(([name]) => name);
    // A row with another status, for example, is another write.
    return listDifferingColumns(before, after)
      .map(([name]) => name)
      .filter((name) => written.filter((field) => field.startsWith(name)).every(isSame));
  }

  #isInControl(name: string): boolean {
    return this.#controls.some(
      (control) => !listDifferingColumns(this.#outcome, control).some(([own]) => own === name),
    );
  }

  #listWritten(isWrong: (name: string, done: Columns) => boolean): Column[] {
    return listOutermost(
      listDifferingColumns(this.#done[0]!, this.#omitted).filter(
        ([name, column]) =>
          this.#isReadable(column) && this.#done.every((done) => isWrong(name, done)),
      ),
    );
  }
}

/** A whole row stands for its fields. Those of a Redis hash are written one by one, so they stay. */
function listOutermost(columns: readonly (readonly [string, Column])[]): Column[] {
  const hashes = columns.filter(([, one]) => one.field !== one.location);
  const narrow = columns.filter(
    ([, one]) =>
      one.field !== one.location || hashes.every(([, { location }]) => location !== one.location),
  );
  return narrow
    .filter(([name]) => !narrow.some(([outer]) => outer !== name && name.startsWith(outer)))
    .map(([, column]) => column);
}
