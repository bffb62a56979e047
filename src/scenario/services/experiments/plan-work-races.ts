// Plans the overlaps of background work with requests, with other work, and with itself.

import { isWrite, type Call } from '../../../sim/index.ts';
import { REQUESTS_LINEARIZABLE, type Race } from '../../model/experiment.ts';
import {
  conflictsInKind,
  conflictsOnKey,
  countConflicts,
  isBookkeeping,
  mayWrite,
} from './call-relations.ts';
import { choose, chooseCall, MAX_CALLS, toCandidate, type Candidate } from './candidate.ts';
import { feeds, type Job } from './jobs.ts';
import { canBeSent, type Recording, type Sample } from './recording.ts';

export function listWorkRaces(
  recording: Recording,
  routes: readonly (readonly Sample[])[],
  jobs: readonly Job[],
): Candidate[] {
  const { background, nodes } = recording;
  const findWork = ({ route }: Sample): readonly Call[] =>
    jobs.find(({ cause }) => cause.route === route)?.calls ?? [];
  /** Lists a race for each of the calls that a write follows. */
  const listPauses = (
    requests: readonly [Sample, Sample?],
    mode: NonNullable<Race['background']>,
    calls: readonly Call[],
    rate: (call: Call) => number,
  ): Candidate[] =>
    calls.slice(0, MAX_CALLS).flatMap((call, index) => {
      const isFollowed = calls
        .slice(index + 1)
        .some((later) => mayWrite(later) && later.intake === null);
      if (!isFollowed || call.effect === 'none') return [];
      const [first, second] = requests;
      const race: Race = {
        check: REQUESTS_LINEARIZABLE,
        requests: second === undefined ? [choose(first)] : [choose(first), choose(second)],
        background: mode,
        pauseAt: chooseCall(recording, calls, call),
      };
      return toCandidate(race, rate(call));
    });
  const isContested = (call: Call, rivals: readonly Call[]): boolean =>
    countConflicts([call], rivals, conflictsInKind) > 0;
  const rateStep = (call: Call): number => (isBookkeeping(call) ? 0.05 : mayWrite(call) ? 0.45 : 1);

  const withRequests = jobs.flatMap(({ cause, calls }) =>
    routes.flatMap((samples) => {
      const rival = findRival(samples, cause, calls);
      if (rival === undefined) return [];
      const rivals = [...rival.calls, ...findWork(rival)].filter((call) => !isBookkeeping(call));
      if (countConflicts(calls, rivals, conflictsInKind) === 0) return [];
      const rateWork = (call: Call): number =>
        call.protocol === 'http' ? 0.5 : 0.9 * rateStep(call) * Number(isContested(call, rivals));
      const rateRequest = (call: Call): number =>
        (mayWrite(call) ? 0.2 : 0.8) * Number(isContested(call, calls));
      return [
        ...listPauses([cause, rival], 'paused', calls, rateWork),
        ...listPauses([cause, rival], 'running', rival.calls, rateRequest),
      ];
    }),
  );
  const withItself = jobs.flatMap(({ cause, calls }) =>
    listPauses([cause], 'paused', calls, (call) => {
      const hasReplicas =
        nodes.filter(({ service }) => service === nodes[call.from]!.service).length > 1;
      return (hasReplicas ? 1 : 0.25) * rateStep(call);
    }),
  );
  const beforeTheEnd = routes.flatMap(([first]) =>
    listPauses([first!], 'running', first!.calls, (call) => {
      // Nobody sees a write before its transaction ends.
      if (!isWrite(call) || (call.transaction?.end ?? call) !== call) return 0;
      return countConflicts([call], background.polls, feeds) === 0
        ? 0
        : findWork(first!).length > 0
          ? 1
          : 0.3;
    }),
  );
  return [...beforeTheEnd, ...withItself, ...withRequests];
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
