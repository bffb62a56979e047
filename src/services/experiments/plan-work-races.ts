// Plans the overlaps of background work with requests, with other work, and with itself.

import type { Call } from '../../sim/index.ts';
import {
  REQUESTS_LINEARIZABLE,
  type CallChoice,
  type Race,
} from '../../scenario/model/experiment.ts';
import {
  conflictsInKind,
  conflictsOnKey,
  countConflicts,
  getStepKey,
  isBookkeeping,
  mayWrite,
} from './call-relations.ts';
import {
  choose,
  chooseCall,
  hasReplicas,
  MAX_CALLS,
  toCandidate,
  type Candidate,
} from './candidate.ts';
import { feeds, type Job } from './jobs.ts';
import { canBeSent, type Recording, type Sample } from './recording.ts';

type Routes = readonly (readonly Sample[])[];
type Requests = readonly [Sample, Sample?];

export function listWorkRaces(
  recording: Recording,
  routes: Routes,
  jobs: readonly Job[],
): Candidate[] {
  const findWork = ({ route }: Sample): readonly Call[] =>
    jobs.find(({ cause }) => cause.route === route)?.calls ?? [];
  return [
    ...routes.flatMap(([first]) => listEarlyStarts(recording, first!, findWork(first!).length > 0)),
    ...jobs.flatMap((job) => listWithItself(recording, job)),
    ...jobs.flatMap((job) =>
      routes.flatMap((samples) => {
        const rival = findRival(samples, job.cause, job.calls);
        return rival === undefined ? [] : listWithRequest(recording, job, rival, findWork(rival));
      }),
    ),
    ...recording.background.polls.flatMap((poll) => listUnseenWork(recording, routes, jobs, poll)),
  ];
}

function createRace(
  [first, second]: Requests,
  background: NonNullable<Race['background']>,
  pauseAt: CallChoice,
): Race {
  const requests =
    second === undefined ? ([choose(first)] as const) : ([choose(first), choose(second)] as const);
  return { check: REQUESTS_LINEARIZABLE, requests, background, pauseAt };
}

/** Lists a race for each of the calls that a write follows. */
function listPauses(
  recording: Recording,
  requests: Requests,
  mode: NonNullable<Race['background']>,
  calls: readonly Call[],
  rate: (call: Call) => number,
): Candidate[] {
  return calls.slice(0, MAX_CALLS).flatMap((call, index) => {
    const isFollowed = calls
      .slice(index + 1)
      .some((later) => mayWrite(later) && later.intake === null);
    if (!isFollowed || call.effect === 'none') return [];
    return toCandidate(createRace(requests, mode, chooseCall(recording, calls, call)), rate(call));
  });
}

const rateStep = (call: Call): number => (isBookkeeping(call) ? 0.05 : mayWrite(call) ? 0.45 : 1);

const isContested = (call: Call, rivals: readonly Call[]): boolean =>
  countConflicts([call], rivals, conflictsInKind) > 0;

/** The work begins before the request that sets it off has ended. */
function listEarlyStarts(recording: Recording, request: Sample, hasWork: boolean): Candidate[] {
  return listPauses(recording, [request], 'running', request.calls, (call) => {
    // A worker cannot see a write before its transaction ends.
    const isVisible = (call.transaction?.end ?? call) === call;
    if (!isVisible || countConflicts([call], recording.background.polls, feeds) === 0) return 0;
    return hasWork ? 1 : 0.3;
  });
}

function listWithItself(recording: Recording, { cause, calls }: Job): Candidate[] {
  return listPauses(
    recording,
    [cause],
    'paused',
    calls,
    (call) => (hasReplicas(recording, call.from) ? 1 : 0.25) * rateStep(call),
  );
}

function listWithRequest(
  recording: Recording,
  { cause, calls }: Job,
  rival: Sample,
  rivalWork: readonly Call[],
): Candidate[] {
  const rivals = [...rival.calls, ...rivalWork].filter((call) => !isBookkeeping(call));
  if (countConflicts(calls, rivals, conflictsInKind) === 0) return [];
  const rateWork = (call: Call): number =>
    call.protocol === 'http' ? 0.5 : 0.9 * rateStep(call) * Number(isContested(call, rivals));
  const rateRequest = (call: Call): number =>
    (mayWrite(call) ? 0.2 : 0.8) * Number(isContested(call, calls));
  return [
    ...listPauses(recording, [cause, rival], 'paused', calls, rateWork),
    ...listPauses(recording, [cause, rival], 'running', rival.calls, rateRequest),
  ];
}

/** A poll may have found nothing only because the client's next request came first, as an undo does. */
function listUnseenWork(
  recording: Recording,
  routes: Routes,
  jobs: readonly Job[],
  poll: Call,
): Candidate[] {
  if (poll.site === null || poll.effect !== 'read' || isBookkeeping(poll)) return [];
  const feeders = routes.filter(([first]) => countConflicts(first!.calls, [poll], feeds) > 0);
  const isSeen = (request: Sample): boolean =>
    jobs.some(
      ({ cause, calls }) =>
        cause === request && calls.some((call) => getStepKey(call) === getStepKey(poll)),
    );
  return feeders.flatMap(([cause], index) =>
    feeders.slice(index + 1).flatMap((samples) => {
      const rival = findRival(samples, cause!, cause!.calls);
      if (rival === undefined || isSeen(cause!)) return [];
      return toCandidate(
        createRace([cause!, rival], 'paused', chooseCall(recording, [poll], poll)),
        0.5,
      );
    }),
  );
}

/** Returns the write of a route that is most likely about the same item as the job. */
function findRival(
  samples: readonly Sample[],
  cause: Sample,
  work: readonly Call[],
): Sample | undefined {
  const rate = (one: Sample): number =>
    2 * Number(one.links.some(({ source }) => source === cause.call)) +
    Number(countConflicts(one.calls, work, conflictsOnKey) > 0) +
    Number(!one.bytes.equals(cause.bytes)) / 2;
  return samples
    .filter((one) => one.isWrite && canBeSent(one, cause, [cause]))
    .sort((one, other) => rate(other) - rate(one))[0];
}
