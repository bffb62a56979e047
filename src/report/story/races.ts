import type { Call } from '../../sim/calls/call.ts';
import { findAccess, isCommit, isWrite, touchSameData } from './data-access.ts';
import { getRoot, type RunRecord } from './run-record.ts';

/** A request read some data, another request changed it, and then the first one wrote. */
export interface Race {
  readonly read: Call;
  readonly rival: Call;
  readonly write: Call;
}

/** Finds a race in which `write` was based on a read that another request had outdated. */
export function findRace(run: RunRecord, write: Call): Race | null {
  if (write.parent === null || write.answered === null || findAccess(write)?.isWrite !== true)
    return null;
  const writeEvent = write.answered.event;
  const root = getRoot(write);
  const reads = run
    .getChildren(write.parent)
    .filter((call) => findAccess(call)?.isWrite === false && !/\bfor update\b/i.test(call.command))
    .filter(
      ({ read, received }) =>
        read !== null && received !== null && received.event <= write.sent.event,
    );
  for (const read of reads.toReversed()) {
    const rival = run.calls.findLast(
      (call) =>
        call.answered !== null &&
        call.answered.event < writeEvent &&
        call.response?.isError === false &&
        touchSameData(call, read) &&
        isWrite(call) &&
        getRoot(call) !== root &&
        isBetween(findEffectEvent(run, call), read.read!.event, writeEvent),
    );
    if (rival !== undefined) return { read, rival, write };
  }
  return null;
}

/** Finds a race in which another request overwrote `lost` without having seen it. */
export function findOverwrite(run: RunRecord, lost: Call): Race | null {
  const lostEvent = lost.answered?.event;
  if (lostEvent === undefined || !isWrite(lost)) return null;
  const next = run.calls.find(
    (call) => (call.answered?.event ?? 0) > lostEvent && touchSameData(call, lost) && isWrite(call),
  );
  const race = next === undefined ? null : findRace(run, next);
  return race?.rival === lost && touchSameData(race.read, race.write) ? race : null;
}

const isBetween = (event: number, after: number, until: number): boolean =>
  event > after && event <= until;

/** Returns the event from which others see a write: that of its commit, if it has one. */
function findEffectEvent(run: RunRecord, write: Call): number {
  const siblings = write.parent === null ? [] : run.getChildren(write.parent);
  const end = siblings.find(
    (call) =>
      call.connection === write.connection &&
      call.indexOnConnection > write.indexOnConnection &&
      (isCommit(call) || /^rollback\b/i.test(call.text)),
  );
  if (end === undefined) return write.answered!.event;
  // A commit releases its locks before its response leaves.
  return isCommit(end) ? (end.delivered?.event ?? Infinity) : Infinity;
}

/** Returns the last call that changed the row or the key before `read` got its value. */
export function findLastWrite(run: RunRecord, read: Call): Call | undefined {
  const readEvent = read.answered?.event;
  if (readEvent === undefined || findAccess(read)?.isWrite !== false) return undefined;
  return run.calls
    .filter(({ answered }) => answered !== null && answered.event < readEvent)
    .filter((call) => touchSameData(call, read) && isWrite(call))
    .sort((a, b) => a.answered!.event - b.answered!.event)
    .at(-1);
}
