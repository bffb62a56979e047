// Causes in which a write or a response was based on outdated data.

import type { Call } from '../../../sim/index.ts';
import { isIdentifier } from '../clues.ts';
import { findSharedData, getEffectEvent, hasTakenEffect } from '../data-flow.ts';
import type { Slice } from '../slice.ts';
import type { Cause, CauseFinder } from './cause.ts';
import type { Phrases } from './phrases.ts';

/** A request read some data, a rival changed it, and then the first one wrote. */
interface Race {
  readonly read: Call;
  readonly rival: Call;
  readonly write: Call;
}

/** Most overlaps are harmless. This finds one in which both sides have a path to the violation. */
export const findRace: CauseFinder = (slice, say) => {
  const related = new Set(slice.calls);
  const races = slice.writes
    .flatMap((write) => listRaces(slice, write))
    .filter(
      ({ rival, write }) =>
        related.has(rival) || (!slice.clues.some(isIdentifier) && isChecked(slice, write)),
    );
  // A stale copy also races with its own invalidation, but the change of its source explains it.
  const copy = races.findLast(
    (race) => race.write.data[0]!.mode === 'replace' && !isOnOneItem(race),
  );
  return describeRace(slice, say, copy ?? races.findLast(isOnOneItem) ?? races.at(-1));
};

/** The write that erases a value, or that a request overwrites, need not mention what the check names. */
export const findOverwrite: CauseFinder = (slice, say) => {
  const { data, writes, focus, trail, lead } = slice;
  const races = writes
    .filter(
      (own) =>
        focus.includes(own) &&
        (lead.operations !== undefined || trail.includes(own) || isChecked(slice, own)),
    )
    .flatMap((own) =>
      [own, ...data.listOverlapping(own)].flatMap((write) =>
        listRaces(slice, write, write === own ? undefined : own),
      ),
    );
  return describeRace(slice, say, races.find(isOnOneItem));
};

function isChecked({ reads }: Slice, write: Call): boolean {
  return reads.some((read) => findSharedData(read, write) !== undefined);
}

function isOnOneItem({ read, write }: Race): boolean {
  return findSharedData(read, write)?.key != null;
}

function describeRace(slice: Slice, say: Phrases, race: Race | undefined): Cause | null {
  if (race === undefined) return null;
  const { read, rival, write } = race;
  const first = say.name(read.from);
  const second = rival.from === read.from ? `another request on ${first}` : say.name(rival.from);
  const rivalReads = slice.data
    .listReliedOn(rival)
    .filter(({ pattern }) => pattern === read.pattern);
  return {
    sentence:
      `Two requests raced: ${first} ran ${say.callAt(write)} after it had read ${say.data(findSharedData(read, rival)!)} at ${say.time(read.read!)}, ` +
      `but ${second} changed that data in between with ${say.callAt(rival)}.`,
    calls: [write, rival, read, ...rivalReads.slice(-1)],
  };
}

function listRaces({ run, data, focus }: Slice, write: Call, onlyRival?: Call): Race[] {
  if (!hasTakenEffect(write)) return [];
  const flow = run.getFlow(write);
  // Without a request or a transaction, a different statement may be a step of the same job.
  const isOwn = (other: Call): boolean =>
    flow.includes(other) ||
    (flow.length === 1 &&
      other.parent === null &&
      other.from === write.from &&
      other.pattern !== write.pattern);
  const unlocked = data
    .listReliedOn(write)
    .filter((read) => read.data.every(({ mode }) => mode === 'read'));
  // A later read of the same data replaces what the request knew.
  const latest = new Map(unlocked.map((read) => [JSON.stringify(read.data), read]));
  return [...latest.values()].flatMap((read) => {
    // A commit can still be in progress when a later read runs.
    const isUnseen = (other: Call): boolean =>
      ((other.transaction?.end ?? other).answered?.event ?? getEffectEvent(other)) >
      (read.read?.event ?? Infinity);
    const rivals = data
      .listWrites(read)
      .filter(
        (other) =>
          other === (onlyRival ?? other) &&
          isUnseen(other) &&
          getEffectEvent(other) < getEffectEvent(write) &&
          !isOwn(other),
      );
    const rival = rivals.find((one) => focus.includes(one)) ?? rivals.at(-1);
    return rival === undefined ? [] : [{ read, rival, write }];
  });
}

/** The check read a cached copy that was not invalidated when its source changed. */
export const findOutdatedCopy: CauseFinder = ({ reads, data }, say) => {
  for (const read of reads.filter(({ answered }) => answered !== null).toReversed()) {
    const isEarlier = (write: Call): boolean => getEffectEvent(write) < read.answered!.event;
    const copy = data.listLastWrites(read).findLast(isEarlier);
    if (copy?.data[0]!.mode !== 'replace') continue;
    for (const source of data.listReliedOn(copy).filter(({ to }) => to !== copy.to)) {
      const change = data.listWrites(source).findLast(isEarlier);
      if (change === undefined || getEffectEvent(change) < getEffectEvent(copy)) continue;
      return {
        sentence: `${say.name(change.from)} ran ${say.callAt(change)} at ${say.time(change.sent)}, but ${say.data(copy.data[0])} kept the value that was copied from that data at ${say.time(copy.sent)}.`,
        calls: [change, copy, source, read],
      };
    }
  }
  return null;
};

/** The check read from another member of a replicated server than the one that took the write. */
export const findReplicaRead: CauseFinder = ({ reads, data, run }, say) => {
  for (const read of reads.filter(({ from }) => run.isService(from)).toReversed()) {
    const write = data.listLastWrites(read).findLast(hasTakenEffect);
    if (write !== undefined && write.to !== read.to)
      return {
        sentence: `${say.name(read.from)} sent ${say.callAt(read)} to ${say.name(read.to)} at ${say.time(read.sent)}, but the last write to that data, ${say.call(write)}, had gone to ${say.name(write.to)} at ${say.time(write.sent)}.`,
        calls: [read, write],
      };
  }
  return null;
};
