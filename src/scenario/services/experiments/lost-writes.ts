// Tells a write that is missing after a fault from data that a retry has added or advanced.

import {
  getValues,
  listDifferingColumns,
  listSurplus,
  type Column,
  type ColumnReader,
  type Columns,
} from './columns.ts';
import type { Places } from './observe.ts';
import type { Outcome } from './trial-runner.ts';

export interface WriteStates {
  readonly outcome: Outcome;
  /** The trials that send the request without a fault. */
  readonly done: readonly Outcome[];
  readonly omitted: Outcome;
  /** The stored data at the moment of the fault. */
  readonly atFault: Places;
}

/** Lists the columns in which the outcome lacks a write that every undisturbed trial has. */
export function listLostWrites(reader: ColumnReader, states: WriteStates): Column[] {
  const outcome = reader.read(states.outcome.stored);
  const omitted = reader.read(states.omitted.stored);
  const atFault = reader.read(states.atFault);
  const controls = states.done.map(({ stored }) => reader.read(stored));
  const isLost = (name: string, done: Columns): boolean => {
    const count = (columns: Columns): number => getValues(columns, name).length;
    const unexpected = listSurplus(outcome, done, name);
    const keepsValueOf = (earlier: Columns): boolean =>
      listSurplus(earlier, done, name).some((value) => unexpected.includes(value));
    const lacksInsert = count(done) > Math.max(count(outcome), count(omitted));
    // The request may create the row that it updates, which `omitted` then lacks.
    const lacksUpdate = listSurplus(done, outcome, name).length > 0 && keepsValueOf(atFault);
    return lacksInsert || lacksUpdate || keepsValueOf(omitted);
  };
  // A place is absent if it is locked, or if it does not exist until its first write.
  const isUnreadable = (place: string): boolean =>
    place in states.omitted.stored &&
    ![states.outcome, ...states.done].every(({ stored }) => place in stored);
  const lost = listDifferingColumns(controls[0]!, omitted).filter(
    ([name, { place }]) => !isUnreadable(place) && controls.every((done) => isLost(name, done)),
  );
  // A missing row stands for its fields.
  return lost
    .filter(([name]) => !lost.some(([outer]) => outer !== name && name.startsWith(outer)))
    .map(([, column]) => column);
}
