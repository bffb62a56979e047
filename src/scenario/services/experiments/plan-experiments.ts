// Lists the experiments for the requests of a recording, the most promising first.

import { isWrite, isWriteAccess, type Call, type DataAccess } from '../../../sim/index.ts';
import { groupBy } from '../../../util/index.ts';

import type { Scenario } from '../../model/scenario.ts';
import { getStatus } from '../resilience/service-state.ts';
import { rankRuns, type Ranked } from '../systematic/ranking.ts';
import {
  formatAcceptance,
  REQUESTS_ATOMIC,
  REQUESTS_LINEARIZABLE,
  SQLITE_COMMIT,
  type CallChoice,
  type Experiment,
  type Interruption,
  type Race,
  type RequestChoice,
} from '../../model/experiment.ts';
import { getRecording, listTokens, type Recording, type Sample } from './recording.ts';
import { mayHaveIdempotencyKey } from './request-text.ts';

/** Bound the plan for a client that requests many different paths. */
const MAX_ROUTES = 40;
const MAX_OCCURRENCES = 12;
const MAX_CALLS = 16;
const MAX_OWN_KEYS = 3;
/** Most requests have no limit, which only trying shows. */
const MAX_AT_LIMIT = 3;

interface Candidate extends Ranked {
  readonly experiment: Experiment;
}

const plans = new WeakMap<Recording, readonly Experiment[]>();

/** Returns the plan of a scenario. The first call records the requests of its clients. */
export function listExperiments(scenario: Scenario): readonly Experiment[] {
  const { experimentChecks: checks = [] } = scenario;
  if (checks.length === 0) return [];
  const recording = getRecording(scenario);
  if (!plans.has(recording)) {
    const usable = recording.samples.filter(({ isUsable }) => isUsable);
    const routes = [...groupBy(usable, ({ route }) => route).values()]
      .slice(0, MAX_ROUTES)
      .map((samples) => samples.slice(0, MAX_OCCURRENCES));
    const candidates = [...listRaces(recording, routes), ...listInterruptions(recording, routes)];
    const wanted = candidates.filter(
      ({ experiment, weight }) => weight > 0 && checks.includes(experiment.check),
    );
    plans.set(
      recording,
      rankRuns(wanted).map(({ experiment }) => experiment),
    );
  }
  return plans.get(recording)!;
}

function toCandidate(experiment: Experiment, weight: number): Candidate {
  const [{ route }] =
    experiment.check === REQUESTS_ATOMIC ? [experiment.request] : experiment.requests;
  const groups = [
    { key: formatAcceptance(experiment), penalty: 0.5 },
    { key: route, penalty: 0.1 },
    { key: experiment.check, penalty: 0.02 },
  ];
  return { experiment, weight, groups };
}

const choose = ({ route, nth }: Sample): RequestChoice => ({ route, nth });

function chooseCall({ nodes }: Recording, calls: readonly Call[], call: Call): CallChoice {
  const getSender = ({ from }: Call): string => nodes[from]!.service;
  const alike = calls.filter(
    (one) => getSender(one) === getSender(call) && one.pattern === call.pattern,
  );
  return { from: getSender(call), call: call.pattern, nth: alike.indexOf(call) + 1 };
}

/** A call whose effect is unknown, such as a script, may write. */
export function mayWrite(call: Call): boolean {
  return isWrite(call) || call.effect === 'unknown';
}

/** Queue libraries take work with blocking calls, and track it with scripts over many keys. */
export function isBookkeeping({ protocol, data, intake }: Call): boolean {
  return intake !== null || (protocol === 'redis' && data.length > MAX_OWN_KEYS);
}

function listRaces(recording: Recording, routes: readonly (readonly Sample[])[]): Candidate[] {
  return routes.flatMap((samples, index) => {
    const first = samples[0]!;
    const listPair = (one: Sample, other: Sample, weight: number, atLimit = false): Candidate[] =>
      listOverlaps(recording, one, other, weight, atLimit);
    const withOthers = routes.slice(index + 1).flatMap((others) => {
      const [one, other] = findPair(samples, others) ?? [];
      return one === undefined || other === undefined
        ? []
        : [...listPair(one, other, 0.7), ...listPair(other, one, 0.7).filter(isPaused)];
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
      ...(mayHaveLimit
        ? listPair(first, first, 0.9, true)
            .sort((one, other) => other.weight - one.weight)
            .slice(0, MAX_AT_LIMIT)
        : []),
      ...withOthers,
    ];
  });
}

const isRefused = ({ call }: Sample): boolean =>
  [400, 403, 409, 410, 422].includes(getStatus(call));
const isPaused = ({ experiment }: Candidate): boolean => (experiment as Race).pauseAt !== undefined;

/** Returns the earliest two different requests that touch the same data, and can be sent at one time. */
function findPair(
  ones: readonly Sample[],
  others: readonly Sample[],
  isWanted: (one: Sample, other: Sample) => boolean = () => true,
): readonly [Sample, Sample] | null {
  const pairs = ones.flatMap((one) => others.map((other) => [one, other] as const));
  const getCutUs = ([one, other]: readonly [Sample, Sample]): number =>
    Math.min(one.atUs, other.atUs);
  const possible = pairs.filter(
    (pair) =>
      isWanted(...pair) &&
      pair.some((one) => one.isWrite) &&
      !pair[0].bytes.equals(pair[1].bytes) &&
      pair.every(({ validFromUs }) => validFromUs <= getCutUs(pair)) &&
      touchSameData(...pair),
  );
  const rate = (pair: readonly [Sample, Sample]): number =>
    listTokens(pair[0]).filter((token) => listTokens(pair[1]).includes(token)).length +
    Number(isRefused(pair[1])) +
    Number(pair[0].call.from !== pair[1].call.from) / 2;
  return possible.sort((a, b) => rate(b) - rate(a) || getCutUs(a) - getCutUs(b))[0] ?? null;
}

function touchSameData(one: Sample, other: Sample): boolean {
  if (one.calls.some((call) => other.calls.some((rival) => conflicts(call, rival)))) return true;
  // Memory and SQLite leave no calls, so only the paths can show what the requests share.
  const isHidden = ({ calls }: Sample): boolean =>
    calls.every(({ protocol }) => protocol === 'http');
  return one.isWrite && other.isWrite && isHidden(one) && isHidden(other);
}

function conflicts(call: Call, rival: Call): boolean {
  const overlaps = (one: DataAccess, other: DataAccess): boolean =>
    (isWriteAccess(one) || isWriteAccess(other)) &&
    one.table === other.table &&
    (one.key === null ||
      other.key === null ||
      one.column !== other.column ||
      one.key === other.key);
  return (
    call.to === rival.to &&
    call.data.some((one) => rival.data.some((other) => overlaps(one, other)))
  );
}

/** Lists the ways in which `second` can run inside `first`. */
function listOverlaps(
  recording: Recording,
  first: Sample,
  second: Sample,
  weight: number,
  atLimit: boolean,
): Candidate[] {
  const calls = first.calls.slice(0, MAX_CALLS);
  const ratePause = (call: Call, index: number): number => {
    const isContested = [...second.calls, ...(isRefused(second) ? calls : [])].some((rival) =>
      conflicts(call, rival),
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
  const hasReplicas = recording.nodes.filter((node) => node.service === service).length > 1;
  const isSameService = recording.nodes[second.call.to]!.service === service;
  return moments.flatMap(([pauseAt, chance]) =>
    (hasReplicas && isSameService ? [2, 1] : [1]).map((replicas, index) =>
      toCandidate(
        {
          check: REQUESTS_LINEARIZABLE,
          requests: [choose(first), choose(second)],
          ...(pauseAt !== undefined && { pauseAt }),
          ...(replicas === 2 && { replicas }),
          ...(atLimit && { atLimit }),
        },
        (weight * chance) / (1 + index),
      ),
    ),
  );
}

function listInterruptions(
  recording: Recording,
  routes: readonly (readonly Sample[])[],
): Candidate[] {
  const writes = routes.map(([first]) => first!).filter((one) => one.isWrite);
  const background = assignBackgroundCalls(recording, writes);
  return writes.flatMap((sample) => {
    const calls = [...sample.calls.slice(0, MAX_CALLS), ...(background.get(sample) ?? [])];
    // In a transaction, only the commit takes effect.
    const effects = calls.filter(
      (call) => mayWrite(call) && (call.transaction?.end ?? call) === call,
    );
    const isRetried = mayHaveIdempotencyKey(sample);
    const commits = Array.from({ length: Math.min(sample.commitCount, MAX_CALLS) }, (_, index) => {
      const at = {
        from: recording.nodes[sample.call.to]!.service,
        call: SQLITE_COMMIT,
        nth: index + 1,
      };
      const isLast = at.nth === sample.commitCount && effects.length === 0;
      return toCandidate(
        { check: REQUESTS_ATOMIC, request: choose(sample), fault: 'kill', at },
        isLast ? Number(isRetried) : 1,
      );
    });
    return [
      ...commits,
      ...calls.flatMap((call, index) => {
        const isEffect = effects.includes(call);
        const before = effects.filter((one) => calls.indexOf(one) < index);
        const after = effects.filter((one) => calls.indexOf(one) > index);
        const isRepeated = isRetried || !sample.calls.includes(call);
        const isUnawaited =
          (call.answered?.event ?? 0) > (sample.call.answered?.event ?? Infinity) &&
          sample.calls.includes(call);
        const isMinor = isBookkeeping(call) && !sample.calls.includes(call);
        const base =
          isEffect && !isMinor
            ? call.protocol === 'http'
              ? 1.5
              : 1
            : 0.1 * Number(call.effect !== 'none');
        const weights: Readonly<Record<Interruption['fault'], number>> = {
          kill:
            base *
            (after.length > 0 || isRepeated ? 1 : 0.1) *
            Number(isEffect || before.length > 0),
          'kill-before': base * Number(isUnawaited),
          'lose-request': base * (isUnawaited ? 1 : before.length > 0 ? 0.6 : 0.25),
          'lose-response': base * (after.length > 0 || isRepeated ? 0.6 : 0.15) * Number(isEffect),
        };
        const at = chooseCall(recording, calls, call);
        return Object.entries(weights).map(([fault, weight]) =>
          toCandidate(
            {
              check: REQUESTS_ATOMIC,
              request: choose(sample),
              fault: fault as Interruption['fault'],
              at,
            },
            weight,
          ),
        );
      }),
    ];
  });
}

/**
 * Guesses the write that causes each background call of the user's code: it came first, and about
 * as often. An experiment in which the call does not occur is reported as not covered.
 */
function assignBackgroundCalls(
  { backgroundCalls, samples, nodes }: Recording,
  writes: readonly Sample[],
): Map<Sample | undefined, Call[]> {
  const own = backgroundCalls.filter(
    (call) =>
      mayWrite(call) &&
      call.intake === null &&
      (call.site !== null || nodes[call.to]!.role === 'mock'),
  );
  const sites = [
    ...groupBy(
      own,
      ({ from, pattern, site }) => `${nodes[from]!.service} ${pattern} ${site}`,
    ).values(),
  ];
  const findCause = (calls: readonly Call[]): Sample | undefined => {
    const getDistance = ({ route }: Sample): number =>
      Math.abs(samples.filter((one) => one.route === route && one.isUsable).length - calls.length);
    const earlier = writes.filter(({ call }) => call.sent.event < calls[0]!.sent.event);
    return earlier.sort(
      (one, other) => getDistance(one) - getDistance(other) || other.atUs - one.atUs,
    )[0];
  };
  const byCause = groupBy(sites, findCause);
  return new Map(
    [...byCause].map(([cause, found]) => [
      cause,
      found.map(([first]) => first!).slice(0, MAX_CALLS),
    ]),
  );
}
