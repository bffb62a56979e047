// Tells a count of attempts from an amount that was applied twice, by what it does and not by its name.

import { isDataCall, mayWrite } from './call-relations.ts';
import type { Comparison } from './compare.ts';
import type { References } from './hidden-change.ts';
import { findKey } from './locations.ts';
import { toText } from './noise.ts';
import type { Places } from './observe.ts';
import type { Recording } from './recording.ts';
import type { Row } from './stores/stored-data.ts';
import type { Change } from './stores/table.ts';
import { tryTrials, type Outcome, type Reference, type Steps } from './trial-runner.ts';
import { hasSameTexts, type WriteTrials } from './write-trials.ts';

const MAX_PROBED_CALLS = 3;

interface Request {
  readonly recording: Recording;
  readonly trials: WriteTrials;
  readonly outcome: Outcome;
  readonly references: References;
}

/** A number that is 0 or 1 without a fault, and higher with it. The rows are without noise. */
interface RaisedNumber {
  readonly place: string;
  readonly field: string;
  readonly doneRow: Row;
  readonly outcomeRow: Row;
}

/**
 * Returns a trial without a fault in which the counts of attempts are set to those of the outcome,
 * or null if it has none. Whatever still differs from that trial has another cause.
 */
export function* runWithSameAttempts(
  comparison: Comparison,
  request: Request,
): Steps<Reference | null> {
  const [done, omitted] = request.references;
  const changes: Change[] = [];
  for (const number of listRaisedNumbers(comparison, request)) {
    const { place, field, doneRow, outcomeRow } = number;
    const row = listOwnRows(done.stored, omitted.stored, place).find(
      (one) => hasSameTexts(doneRow, one) && one[field] === doneRow[field],
    );
    if (row !== undefined && (yield* countsAttempts(comparison, request, number)))
      changes.push({ place, row, field, value: outcomeRow[field] as number });
  }
  return changes.length === 0 ? null : yield* request.trials.runSerial(true, { changes });
}

function listRaisedNumbers(
  comparison: Comparison,
  { outcome, references: [done] }: Request,
): RaisedNumber[] {
  const [ours, theirs] = [comparison.clean(outcome, 'stored'), comparison.clean(done, 'stored')];
  return Object.keys(theirs).flatMap((place) => {
    const changed = listOwnRows(ours, theirs, place);
    return listOwnRows(theirs, ours, place).flatMap((doneRow) => {
      const outcomeRow = findClosestRow(doneRow, changed) ?? {};
      return Object.entries(doneRow).flatMap(([field, usual]) => {
        const value = outcomeRow[field];
        const isRaised = (usual === 0 || usual === 1) && typeof value === 'number' && value > usual;
        return isRaised ? { place, field, doneRow, outcomeRow } : [];
      });
    });
  });
}

/**
 * The number has counted one failed call to another server by the time that the service repeats it,
 * and its own row then shows that the work is unfinished. A total of likes or orders lacks such a mark.
 */
function* countsAttempts(
  comparison: Comparison,
  { recording, trials, references: [done] }: Request,
  { place, field, doneRow, outcomeRow }: RaisedNumber,
): Steps<boolean> {
  const calls = done.calls.filter(
    (call) =>
      isDataCall(call) &&
      mayWrite(call) &&
      !done.requests.includes(call) &&
      !place.startsWith(recording.nodes[call.to]!.service),
  );
  const steps = Map.groupBy(calls, ({ from, to, pattern }) => `${from} ${to} ${pattern}`);
  const finished = comparison.clean(done, 'stored');
  for (const [call] of [...steps.values()].slice(0, MAX_PROBED_CALLS)) {
    const stored = (yield* tryTrials(trials.readAtRetry(done, call!))) ?? {};
    const pending = comparison.clean({ ...done, stored }, 'stored');
    const row = findClosestRow(doneRow, listOwnRows(pending, finished, place));
    if (row === undefined) continue;
    // It may count the attempts that have begun, or those that have ended.
    const hasCounted = row[field] === 1 || row[field] === (doneRow[field] as number) + 1;
    const isUnfinished = Object.keys(doneRow).some(
      (name) => isSame(doneRow, outcomeRow, name) && !isSame(doneRow, row, name),
    );
    if (hasCounted && isUnfinished) return true;
  }
  return false;
}

const isSame = (one: Row, other: Row, field: string): boolean =>
  toText(one[field]) === toText(other[field]);

/** Lists the rows that a place has more often in one state than in the other. */
function listOwnRows(one: Places, other: Places, place: string): Row[] {
  const unmatched = Map.groupBy((other[place] ?? []) as Row[], toText);
  return ((one[place] ?? []) as Row[]).filter((row) => !unmatched.get(toText(row))?.pop());
}

/** Ids are noise, so they cannot pair the rows of two trials. */
function findClosestRow(row: Row, others: readonly Row[]): Row | undefined {
  const countSame = (other: Row): number =>
    Object.keys(row).filter((field) => isSame(row, other, field)).length;
  return others
    .filter((other) => findKey(other) === findKey(row))
    .sort((one, other) => countSame(other) - countSame(one))[0];
}
