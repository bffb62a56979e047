// Removing single items leaves a run that idles between them. Cutting that time out changes what
// follows, such as who wins an election, so this pass tries seeded combinations of changes.

import {
  expandNames,
  parseDurationUs,
  writeDuration,
  type FaultEntry,
  type MomentEntry,
} from '../../scenario/index.ts';
import { RandomStream } from '../../sim/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { omit } from '../../util/index.ts';
import { listChance } from './chance/list-chance.ts';
import { withFaults, type Pass } from './passes.ts';
import type { Trial, Trials } from './trials.ts';

/** A run of this length is short enough to read. */
const READABLE_EVENTS = 40;
/** The pass ends when attempts with this many events in all have gained nothing. */
const MAX_WASTED_EVENTS = 50_000;
const MAX_COSTLY_MISSES = 12;
/** {@link cutGaps} tries this many of the longest gaps, and keeps one of these shares of each. */
const MAX_GAPS = 3;
const KEPT_SHARES = [1 / 64, 1 / 4, 1 / 2];
/** A fault or an operation takes as long to understand as this many events. */
const EVENTS_PER_ITEM = 10;

type Change = (document: ScenarioDocument, stream: RandomStream, endUs: number) => ScenarioDocument;

export const shortenRun: Pass = (document, trials) => {
  const first = trials.recall(document);
  if (first === null) return document;
  let best = trials.isCostly ? cutGaps(first, trials) : first;
  const maxMisses = trials.isCostly ? MAX_COSTLY_MISSES : Infinity;
  const stream = new RandomStream(trials.seed, `shrink/${trials.runs}`);
  // Another server may have another job, whose loss no code could survive.
  const changes = trials.bug.hasCorrectCode ? [...CHANGES, swapServers] : CHANGES;
  const tried = new Set([JSON.stringify(best.document)]);
  for (let misses = 0; misses < Math.min(maxMisses, countAttempts(best)); misses += 1) {
    if (trials.exhausted) break;
    const endUs = Math.min(best.result.virtualUs, best.result.scenario.durationUs);
    let candidate = best.document;
    for (let count = stream.between(1, 3); count > 0; count -= 1)
      candidate = stream.pick(changes)(candidate, stream, endUs);
    const key = JSON.stringify(candidate);
    const trial = tried.has(key)
      ? null
      : trials.run(candidate, { untilEvent: Math.ceil(measure(best)) });
    tried.add(key);
    if (trial === null || measure(trial) >= measure(best) || !trials.bug.isShownBy(trial)) continue;
    // A small gain is kept, but does not prolong the search.
    if (measure(trial) < 0.97 * measure(best)) misses = 0;
    best = trial;
    trials.keep(trial);
  }
  return best.document;
};

/** Shortens the longest periods in which no fault or operation starts or ends. */
function cutGaps(first: Trial, trials: Trials): Trial {
  let best = first;
  // From the last to the first, so that a cut does not move the remaining gaps.
  for (const [fromUs, toUs] of listLongestGaps(first).sort(([a], [b]) => b - a))
    for (const share of KEPT_SHARES) {
      const keptUs = 1_000 * Math.ceil((share * (toUs - fromUs)) / 1_000);
      if (keptUs >= toUs - fromUs) break;
      const shorter = moveTimes(best.document, (us) =>
        us < toUs ? us : us - toUs + fromUs + keptUs,
      );
      const isShorter = (trial: Trial): boolean => measure(trial) <= measure(best);
      if (trials.check(shorter, isShorter) !== 'fails') continue;
      best = trials.recall(shorter) ?? best;
      break;
    }
  return best;
}

function listLongestGaps({ document, result }: Trial): [fromUs: number, toUs: number][] {
  const timesUs = new Set([0]);
  moveTimes(document, (us) => {
    if (us <= result.virtualUs) timesUs.add(us);
    return us;
  });
  const sorted = [...timesUs].sort((a, b) => a - b);
  return sorted
    .slice(1)
    .map((us, at): [number, number] => [sorted[at]!, us])
    .sort((a, b) => b[1] - b[0] - (a[1] - a[0]))
    .slice(0, MAX_GAPS);
}

function countAttempts(best: Trial): number {
  return Math.min((measure(best) - READABLE_EVENTS) / 4, MAX_WASTED_EVENTS / best.result.events);
}

/** Each random setting counts like a quarter of the run. */
function measure({ result, document }: Trial): number {
  const { faults = [], script = [] } = document;
  const size = result.events + EVENTS_PER_ITEM * (faults.length + script.length);
  return size * (1 + listChance(document).length / 4);
}

/** Removes a period of time. What started or ended within it does so at its start. */
const cutTime: Change = (document, stream, endUs) => {
  const fromUs = stream.chance(250_000) ? 0 : stream.below(endUs + 1);
  const lengthUs = stream.below(Math.floor((endUs - fromUs) / stream.pick([1, 1, 2, 8])) + 1);
  return moveTimes(document, (us) => Math.max(Math.min(us, fromUs), us - lengthUs));
};

/** Clients that start before the servers are ready spend many events on retries. */
const startLater: Change = (document, stream, endUs) => {
  const byUs = stream.below(endUs + 1);
  return moveTimes(
    document,
    stream.chance(500_000) ? (us) => us + byUs : (us) => Math.max(us, byUs),
  );
};

export function moveTimes(
  document: ScenarioDocument,
  moveUs: (us: number) => number,
): ScenarioDocument {
  const move = (time: string): string => writeDuration(moveUs(parseDurationUs(time)));
  const moveStart = <Item extends MomentEntry>(item: Item): Item =>
    item.at === undefined ? item : { ...item, at: move(item.at) };
  const moveFault = (fault: FaultEntry): FaultEntry => {
    const startUs = parseDurationUs(fault.at ?? '0s');
    const moveEnd = (length: string): string =>
      writeDuration(Math.max(1, moveUs(startUs + parseDurationUs(length)) - moveUs(startUs)));
    return {
      ...moveStart(fault),
      ...(fault.for !== undefined && { for: moveEnd(fault.for) }),
      ...(typeof fault.until === 'string' && { until: move(fault.until) }),
      ...(fault.arrives !== undefined && { arrives: fault.arrives.map(move) }),
    };
  };
  return {
    ...document,
    // Without a liveness phase, the end of the run may be the only time that is left to recover.
    ...(document.liveness !== 'none' && { duration: move(document.duration) }),
    ...(document.script && { script: document.script.map(moveStart) }),
    ...(document.faults && { faults: document.faults.map(moveFault) }),
  };
}

const dropItem: Change = (document, stream) => {
  const { faults = [], script = [] } = document;
  const index = stream.below(faults.length + script.length + 1) - 1;
  if (index < 0) return document;
  return index < faults.length
    ? withFaults(document, faults.toSpliced(index, 1))
    : { ...document, script: script.toSpliced(index - faults.length, 1) };
};

/** Lets the faults of two servers change places. */
export const swapServers: Change = (document, stream) => {
  const [a, b] = stream.shuffle(expandNames(document.topology.servers, 'n'));
  if (b === undefined || document.faults === undefined) return document;
  const swap = (_: string, value: unknown): unknown => (value === a ? b : value === b ? a : value);
  return withFaults(document, JSON.parse(JSON.stringify(document.faults), swap) as FaultEntry[]);
};

const triggerEarlier: Change = (document, stream) => {
  const advance = (fault: FaultEntry): FaultEntry =>
    fault.when !== undefined && 'nth' in fault.when
      ? { ...fault, when: { ...fault.when, nth: stream.between(1, fault.when.nth ?? 1) } }
      : fault;
  return document.faults === undefined
    ? document
    : withFaults(document, document.faults.map(advance));
};

const dropChance: Change = (document, stream) =>
  stream.chance(500_000) || document.disk?.unsynced === undefined
    ? omit(document, 'ties')
    : { ...document, disk: { ...omit(document.disk, 'torn'), unsynced: 'none' } };

const CHANGES: readonly Change[] = [
  cutTime,
  cutTime,
  cutTime,
  dropItem,
  dropItem,
  triggerEarlier,
  dropChance,
  startLater,
];
