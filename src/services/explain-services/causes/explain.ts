import { isIdentifier } from '../clues.ts';
import { findSharedData, hasTakenEffect } from '../data-flow.ts';
import type { Slice } from '../slice.ts';
import type { Cause, CauseFinder } from './cause.ts';
import {
  describeFates,
  findCancelledSubscription,
  findEarlierFailure,
  findFailedCall,
  findSlowCall,
  findSocketError,
  findStoppedWorker,
  findUnrecoveredOutage,
} from './connections.ts';
import { Phrases } from './phrases.ts';
import {
  findCrashTrigger,
  findFatalDisconnect,
  findLocalFault,
  findPushBeforeOnset,
  findSilence,
} from './processes.ts';
import { findOutdatedCopy, findOverwrite, findRace, findReplicaRead } from './races.ts';
import {
  findDiscardedWrite,
  findDuplicate,
  findForgottenWrite,
  findInterruption,
  findOpenTransaction,
  findReissuedValue,
} from './writes.ts';

/** The sentences of a story, and the causes that they state. */
export interface Explanation {
  readonly sentences: readonly string[];
  readonly causes: readonly Cause[];
  readonly isDecisive: boolean;
}

const NO_DECISIVE_EVENT = 'No decisive event was identified.';
const MAX_OBSERVATIONS = 2;

/** The first that applies is the decisive event. The most specific kinds come first. */
const DECISIVE: readonly CauseFinder[] = [
  findSocketError,
  findOpenTransaction,
  findCancelledSubscription,
  findCrashTrigger,
  findStoppedWorker,
  findInterruption,
  findDuplicate,
  findRace,
  findReissuedValue,
  findFailedCall,
  findFatalDisconnect,
  findOverwrite,
  findOutdatedCopy,
  findDiscardedWrite,
  findUnrecoveredOutage,
  findPushBeforeOnset,
  findForgottenWrite,
];

/** Facts that are close to the violation, but that the run does not tie to it. */
const OBSERVATIONS: readonly CauseFinder[] = [
  findLocalFault,
  findSlowCall,
  findEarlierFailure,
  findReplicaRead,
  findSilence,
  findLastWrite,
];

/** States what the run recorded. It does not guess what the code intended. */
export function explain(slice: Slice): Explanation {
  const say = new Phrases(slice);
  const cause = DECISIVE.reduce<Cause | null>((found, find) => found ?? find(slice, say), null);
  const causes =
    cause === null
      ? OBSERVATIONS.flatMap((find) => find(slice, say) ?? []).slice(0, MAX_OBSERVATIONS)
      : [cause];
  const sentences = [
    ...(cause === null ? [NO_DECISIVE_EVENT] : []),
    ...causes.map(({ sentence }) => sentence.trim()),
    ...describeFates(slice, say, cause),
  ];
  return { sentences, causes, isDecisive: cause !== null };
}

/** Finds the last write to the data that the check read, or else where the value was last seen. */
function findLastWrite(
  { run, reads, writes, trail, clues: [clue] }: Slice,
  say: Phrases,
): Cause | null {
  const write = writes.findLast(
    (one) => hasTakenEffect(one) && reads.some((read) => findSharedData(read, one) !== undefined),
  );
  const last = write ?? trail.findLast(({ from }) => !run.isClient(from)) ?? trail.at(-1);
  if (last === undefined || (write === undefined && !isIdentifier(clue!))) return null;
  const subject =
    trail.includes(last) && isIdentifier(clue!)
      ? `${write === undefined ? 'call' : 'write'} that mentions ${say.text(clue!.value)}`
      : 'write to the checked data';
  return {
    sentence: `The last ${subject} is ${say.callAt(last)}, from ${say.name(last.from)} to ${say.name(last.to)} at ${say.time(last.sent)}.`,
    calls: [last],
  };
}
