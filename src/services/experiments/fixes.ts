// Names the usual fix for the patterns that the calls of a failure show.

import { isWriteAccess, type Call, type DataAccess } from '../../sim/index.ts';
import type { Race } from '../../scenario/model/experiment.ts';
import {
  conflicts,
  conflictsOnKey,
  countConflicts,
  getStepKey,
  mayWrite,
} from './call-relations.ts';
import type { Finding } from './finding.ts';
import type { Operation } from './operations.ts';

/** @standard The error codes of PostgreSQL and MySQL */
export const DEADLOCK_CODES: readonly string[] = ['40P01', '1213'];
/** @standard The error codes of PostgreSQL, MySQL and MongoDB */
export const FIXES_BY_CODE: readonly (readonly [readonly string[], string])[] = [
  [
    DEADLOCK_CODES,
    'Lock the rows in the same order in every transaction, such as by their id, or retry the transaction.',
  ],
  [['40001', '112'], 'Retry the transaction when the database reports a conflict.'],
  [
    ['23505', '1062', '11000'],
    'Handle the violation of the unique constraint: respond with 409, or use an upsert.',
  ],
];

/** Returns null unless the reads and writes have a pattern with a known fix. */
export function suggestForRace(
  race: Race,
  finding: Finding,
  operations: readonly Operation[],
): string | null {
  const codes = operations.flatMap(({ calls }) =>
    calls.flatMap(({ response }) => response?.code ?? []),
  );
  if (finding.difference!.effect === 'error')
    return FIXES_BY_CODE.find(([known]) => known.some((code) => codes.includes(code)))?.[1] ?? null;
  const { reference } = finding.difference!;
  if (reference?.responses.includes(null) === true && reference.responses.some(Boolean))
    return 'A refused request must have no effect. Write only after the step that can refuse it, or in one transaction with that step.';
  const [first, second] = operations;
  if (first === undefined || second === undefined) return null;
  const caveat =
    race.replicas === 2 ? ' A lock in the memory of one replica does not stop the other.' : '';
  const fix = suggestForCalls(race, finding, first, second);
  return fix === null ? null : fix + caveat;
}

function suggestForCalls(
  race: Race,
  { call: paused, samples }: Finding,
  first: Operation,
  second: Operation,
): string | null {
  const { calls } = first;
  if (race.burst !== undefined)
    return 'If a lock or a queue should keep these requests apart, check what it does when one ends while others wait.';
  if (race.background === 'running' && race.requests.length === 1)
    return 'The work began before the request had stored everything. Enqueue it after the last write and the commit, or use an outbox.';
  const isStale = (call: Call): boolean =>
    call.effect === 'read' && countConflicts([call], second.calls) > 0;
  const until = paused === null ? calls : calls.slice(0, calls.indexOf(paused) + 1);
  const read = until.findLast(isStale) ?? (paused?.effect === 'read' ? paused : undefined);
  if (read === undefined || read.protocol === 'http')
    return until.every(({ protocol }) => protocol === 'http')
      ? 'Check and change the state in one step: without an `await` between them, in one SQL statement, or under a lock.'
      : null;
  const later = calls.slice(calls.indexOf(read) + 1).filter(mayWrite);
  const isSameWork =
    first.request === null &&
    second.request === null &&
    second.calls.some((call) => getStepKey(call) === getStepKey(read));
  if (isSameWork && race.requests.length === 1)
    return 'Both took the same work. Claim it in one step before doing it, with a conditional update, SKIP LOCKED or an atomic command, and check the result.';
  if (first.request !== null && samples[0]!.isRead && later.some(({ to }) => to !== read.to))
    return "The read caches a value that the write has already replaced. Put the row's version into the key, or set the key only if the version is still current.";
  const write = later.find((call) => conflicts(read, call));
  return write === undefined ? null : suggestForStaleRead(read, write, second.calls);
}

/** The rival changed what `read` had returned, and `write` followed from the old value. */
function suggestForStaleRead(read: Call, write: Call, rivals: readonly Call[]): string {
  const writes = rivals.filter((call) => mayWrite(call) && conflicts(read, call));
  const isBlind =
    writes.length > 0 && !rivals.some((call) => call.effect === 'read' && conflicts(call, write));
  if (isBlind && countConflicts([write], writes, conflictsOnKey) > 0)
    return 'The write puts back what was read before the other change. Write only the fields that this step changes, or only if a version or status is still the same.';
  if (read.protocol === 'redis')
    return 'Use one atomic command, such as INCR, GETDEL or SET NX, or a Lua script.';
  const listWritten = (call: Call): DataAccess[] => call.data.filter(isWriteAccess);
  if (listWritten(write)[0]?.mode === 'insert')
    return 'Add a unique constraint and handle its error. If the check counts rows, lock their parent row or use SERIALIZABLE.';
  const isMongodb = read.protocol === 'mongodb';
  if (writes.length > 0 && countConflicts([write], writes) === 0)
    return isMongodb
      ? 'Each changed another document, so a conditional update does not help. Keep the rule in one document, or also update a common parent in a transaction.'
      : 'Each changed another row, so a conditional update does not help. Lock all rows that the check reads with SELECT ... FOR UPDATE, lock their parent row, or use SERIALIZABLE.';
  const lock = isMongodb ? '' : ', or take a row lock with SELECT ... FOR UPDATE';
  return `Use a conditional update that repeats the check and computes the value in the database${lock}.`;
}

export function suggestForWrite({
  outcome,
  references: [done],
  call,
  difference,
  samples: [sample],
}: Finding): string | null {
  const { effect } = difference!;
  const isRepeated = effect === 'repeated';
  if (
    isRepeated &&
    outcome.calls.some((one) => one.protocol === 'http' && mayWrite(one) && one.site !== null)
  )
    return 'Send an idempotency key that is the same in each attempt. If the route of the mock has no effect, list it in `safeToRepeat`.';
  if (effect === 'lost')
    return 'Respond only after the write has succeeded, and pass its error on.';
  if (effect === 'unfinished')
    return 'Store the pending work before responding, retry it after an error or a restart, and remove it only after its write has succeeded.';
  const listWrites = (calls: readonly Call[]): Call[] =>
    calls.filter((one) => mayWrite(one) && one.site !== null);
  const count = (calls: readonly Call[]): number =>
    calls.filter(({ pattern }) => pattern === call?.pattern).length;
  if (isRepeated || (outcome.responses[0]!.isSuccess && count(outcome.calls) > count(done!.calls)))
    return 'The write was repeated. Store the id of the message or the idempotency key in the same transaction as the write.';
  const writes = listWrites(done!.calls);
  const { commitCount } = sample!;
  if (new Set(writes.map(({ to }) => to)).size + Number(commitCount > 0) > 1)
    return 'Use an outbox: store the pending work in the same transaction as the first write, and let a worker retry it until it is done.';
  const separate = new Set(writes.map((one) => one.transaction ?? one));
  return separate.size + commitCount > 1 && writes.every(({ protocol }) => protocol !== 'http')
    ? 'Put the writes into one transaction.'
    : null;
}
