// The relations between the calls of a run.

import { maskIdentifiers } from '../wire/index.ts';
import { isWrite, isWriteAccess, type Call, type DataAccess } from '../../sim/index.ts';

const MAX_OWN_KEYS = 3;

/** Whether the call carries the application's data. */
export function isDataCall({ kind, routine }: Call): boolean {
  return kind === 'request' && routine === null;
}

/** A call whose effect is unknown, such as a script, may write. */
export function mayWrite(call: Call): boolean {
  return isWrite(call) || call.effect === 'unknown';
}

/** Queue libraries take work with blocking calls, and track it with scripts over many keys. */
export function isBookkeeping({ protocol, data, intake }: Call): boolean {
  return intake !== null || (protocol === 'redis' && data.length > MAX_OWN_KEYS);
}

/** Identifies a step of the user's code, whatever its arguments. */
export function getStepKey({ pattern, site }: Call): string {
  return `${pattern} ${site}`;
}

type KeyTest = (one: DataAccess, other: DataAccess) => boolean;

const createConflictTest =
  (isMatch: KeyTest) =>
  (call: Call, rival: Call): boolean =>
    call.to === rival.to &&
    call.data.some((one) =>
      rival.data.some(
        (other) =>
          (isWriteAccess(one) || isWriteAccess(other)) &&
          one.table === other.table &&
          isMatch(one, other),
      ),
    );

export type ConflictTest = (call: Call, rival: Call) => boolean;

/** Whether one call may write what the other reads or writes. */
export const conflicts: ConflictTest = createConflictTest(
  (one, other) =>
    one.key === null || other.key === null || one.column !== other.column || one.key === other.key,
);

/** Whether they conflict, and name the same row or key. */
export const conflictsOnKey: ConflictTest = createConflictTest(
  (one, other) => one.key !== null && one.key === other.key && one.column === other.column,
);

/** Whether they would conflict if they were about the same item. */
export const conflictsInKind: ConflictTest = createConflictTest(
  (one, other) =>
    one.table !== null || maskIdentifiers(one.key ?? '') === maskIdentifiers(other.key ?? ''),
);

export function countConflicts(
  calls: readonly Call[],
  rivals: readonly Call[],
  test: ConflictTest = conflicts,
): number {
  return calls.filter((call) => rivals.some((rival) => test(call, rival))).length;
}
