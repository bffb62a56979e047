// Plans the overlaps of requests that touch the same data.

import type { Call } from '../../sim/index.ts';
import {
  REQUESTS_LINEARIZABLE,
  type CallChoice,
  type Race,
} from '../../scenario/model/experiment.ts';
import { getStatus } from '../fault-tolerance/service-state.ts';
import {
  conflicts,
  conflictsInKind,
  conflictsOnKey,
  countConflicts,
  mayWrite,
} from './call-relations.ts';
import {
  choose,
  chooseCall,
  hasReplicas,
  MAX_CALLS,
  MAX_OCCURRENCES,
  toCandidate,
  type Candidate,
} from './candidate.ts';
import { findItemPath } from './reads.ts';
import { canBeSent, listTokens, type Recording, type Sample } from './recording.ts';

/** Most requests have no limit, which only trying shows. */
const MAX_AT_LIMIT = 2;
/** Two more requests follow the first three, and so find the others at work. */
const BURST = 5;

type Pair = readonly [Sample, Sample];
type Variation = Pick<Race, 'atLimit' | 'sameItem'>;

export function listRaces(
  recording: Recording,
  routes: readonly (readonly Sample[])[],
): Candidate[] {
  return routes.flatMap((samples, index) => {
    const first = samples[0]!;
    const listPair = (
      one: Sample,
      other: Sample,
      weight: number,
      variation: Variation = {},
    ): Candidate[] => listOverlaps(recording, [one, other], weight, variation);
    // In a write skew, each request reads the row that the other writes, and they share no key.
    const listSkews = (
      best: Pair | null,
      others: readonly Sample[],
      weight: number,
    ): Candidate[] => {
      const pair = best !== null && shareKey(...best) ? findPair(samples, others, maySkew) : null;
      return pair === null ? [] : listPair(...pair, weight).filter(isPaused);
    };
    const withOthers = routes.slice(index + 1).flatMap((others) => {
      const pair = findPair(samples, others);
      const natural =
        pair === null
          ? []
          : [...listPair(...pair, 0.7), ...listPair(pair[1], pair[0], 0.7).filter(isPaused)];
      if (pair !== null && shareKey(...pair)) return [...natural, ...listSkews(pair, others, 0.6)];
      // A client either pays an order or cancels it, but two users can do both.
      const moved = [findMovablePair(samples, others), findMovablePair(others, samples)].flatMap(
        (found) =>
          found === null ? [] : listPair(...found, 0.7, { sameItem: true }).filter(isPaused),
      );
      return [...natural, ...moved];
    });
    if (!first.isWrite) return withOthers;
    // A request that was refused, because another came first, is its natural rival.
    const rivals = recording.samples
      .filter((one) => one.route === first.route && (one.isUsable || isRefused(one)))
      .slice(0, MAX_OCCURRENCES);
    const pairs = [true, false].map((isSamePath) =>
      findPair(samples, rivals, (one, other) => (one.path === other.path) === isSamePath),
    );
    const isRepeatable = samples.some((next) => next !== first && next.path === first.path);
    // Hashing a password takes too long to do it many times.
    // @guess Chooses the experiments.
    const mayHaveLimit = isRepeatable && first.method === 'POST' && !/password/i.test(first.body);
    return [
      ...listPair(first, first, 1),
      ...pairs.flatMap((pair) => (pair === null ? [] : listPair(...pair, 0.9))),
      ...listSkews(pairs[1] ?? pairs[0]!, rivals, 0.8),
      ...(mayHaveLimit
        ? listPair(first, first, 0.9, { atLimit: true })
            .sort((one, other) => other.weight - one.weight)
            .slice(0, MAX_AT_LIMIT)
        : []),
      toCandidate(
        { check: REQUESTS_LINEARIZABLE, requests: [choose(first)], burst: BURST },
        mayNeedLock(first) ? 0.6 : 0.1,
      ),
      ...withOthers,
    ];
  });
}

const isRefused = ({ call }: Sample): boolean =>
  [400, 403, 409, 410, 422].includes(getStatus(call));
const isPaused = ({ experiment }: Candidate): boolean => (experiment as Race).pauseAt !== undefined;

function shareKey(one: Sample, other: Sample): boolean {
  return countConflicts(one.calls, other.calls, conflictsOnKey) > 0;
}

function maySkew(one: Sample, other: Sample): boolean {
  return one.isWrite && other.isWrite && !shareKey(one, other);
}

/** Two calls that conflict are safe only under a lock, which may fail when a queue forms. */
function mayNeedLock({ calls }: Sample): boolean {
  return calls.some((call, index) => countConflicts([call], calls.slice(index + 1)) > 0);
}

/** Returns the two different requests that most likely touch the same data, and can be sent at one time. */
function findPair(
  ones: readonly Sample[],
  others: readonly Sample[],
  isWanted: (one: Sample, other: Sample) => boolean = () => true,
): Pair | null {
  const pairs = ones.flatMap((one) => others.map((other): Pair => [one, other]));
  const getDue = ([one, other]: Pair): Sample => (one.atUs <= other.atUs ? one : other);
  const possible = pairs.filter(
    (pair) =>
      isWanted(...pair) &&
      pair.some((one) => one.isWrite) &&
      !pair[0].bytes.equals(pair[1].bytes) &&
      pair.every((one) => canBeSent(one, getDue(pair))) &&
      touchSameData(...pair),
  );
  const rate = ([one, other]: Pair): number =>
    listTokens(one).filter((token) => listTokens(other).includes(token)).length +
    Number(shareKey(one, other)) +
    Number(
      one.links.some((link) =>
        other.links.some(({ source, value }) => source === link.source && value !== link.value),
      ),
    ) +
    Number(locksInReverse(one, other)) +
    Number(isRefused(other)) +
    Number(one.call.from !== other.call.from) / 2;
  return possible.sort((a, b) => rate(b) - rate(a) || getDue(a).atUs - getDue(b).atUs)[0] ?? null;
}

/** Whether the two write some rows in opposite orders, which can end in a deadlock. */
function locksInReverse(one: Sample, other: Sample): boolean {
  const positions = one.calls
    .map((call) =>
      other.calls.findIndex(
        (rival) => mayWrite(call) && mayWrite(rival) && conflictsOnKey(call, rival),
      ),
    )
    .filter((position) => position >= 0);
  return positions.some((position, index) => position < (positions[index - 1] ?? 0));
}

/** Returns two requests for different items, of which the second can be sent for that of the first. */
function findMovablePair(ones: readonly Sample[], others: readonly Sample[]): Pair | null {
  const pairs = ones.flatMap((one) => others.map((other): Pair => [one, other]));
  const isMovable = ([one, other]: Pair): boolean => {
    const links = other.links.filter(({ value }) => !other.path.includes(value));
    return (
      one.call.from === other.call.from &&
      ![null, other.path].includes(findItemPath(other, one)) &&
      canBeSent({ ...other, links }, one) &&
      countConflicts(one.calls, other.calls, conflictsInKind) > 0
    );
  };
  return pairs.find(isMovable) ?? null;
}

function touchSameData(one: Sample, other: Sample): boolean {
  if (countConflicts(one.calls, other.calls) > 0) return true;
  // Memory and SQLite leave no calls, so only the paths can show what the requests share.
  const isHidden = ({ calls }: Sample): boolean =>
    calls.every(({ protocol }) => protocol === 'http');
  return one.isWrite && other.isWrite && isHidden(one) && isHidden(other);
}

/** Lists the ways in which `second` can run inside `first`. */
function listOverlaps(
  recording: Recording,
  [first, second]: Pair,
  weight: number,
  variation: Variation,
): Candidate[] {
  const calls = first.calls.slice(0, MAX_CALLS);
  const ratePause = (call: Call, index: number): number => {
    const isContested = [...second.calls, ...(isRefused(second) ? calls : [])].some((rival) =>
      (variation.sameItem === true ? conflictsInKind : conflicts)(call, rival),
    );
    if (calls.slice(index + 1).some(mayWrite) && isContested) return mayWrite(call) ? 0.5 : 1;
    // The handler may keep its state in memory, and change it when the call returns.
    if (!first.isWrite || call.effect === 'none' || call.transaction !== null) return 0;
    return call.protocol === 'http'
      ? 0.6
      : Number(first.route === second.route && index === calls.length - 1) / 10;
  };
  const moments: (readonly [CallChoice | undefined, number])[] = [
    ...calls.map(
      (call, index) => [chooseCall(recording, calls, call), ratePause(call, index)] as const,
    ),
    [undefined, first.isWrite && second.isWrite ? (calls.length === 0 ? 1 : 0.3) : 0],
  ];
  const { service } = recording.nodes[first.call.to]!;
  const isSameService = recording.nodes[second.call.to]!.service === service;
  return moments.flatMap(([pauseAt, chance]) =>
    (hasReplicas(recording, first.call.to) && isSameService ? [2, 1] : [1]).map((replicas, index) =>
      toCandidate(
        {
          check: REQUESTS_LINEARIZABLE,
          requests: [choose(first), choose(second)],
          ...(pauseAt !== undefined && { pauseAt }),
          ...(replicas === 2 && { replicas }),
          ...variation,
        },
        (weight * chance) / (1 + index),
      ),
    ),
  );
}
