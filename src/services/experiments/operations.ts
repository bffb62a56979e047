// Divides the calls of a race between the two operations that a failure shows side by side.

import type { Call } from '../../sim/index.ts';
import type { Race } from '../../scenario/model/experiment.ts';
import { findRoot } from '../planned-runs/call-roles.ts';
import { countConflicts, isBookkeeping } from './call-relations.ts';
import type { Finding } from './finding.ts';
import type { Recording } from './recording.ts';

export interface Operation {
  readonly label: string;
  /** Null for background work. */
  readonly request: Call | null;
  readonly calls: readonly Call[];
}

/** Returns the operation that was paused or began first, and the one that ran meanwhile. */
export function listOperations(
  { background }: Recording,
  race: Race,
  { outcome, call: paused }: Finding,
): readonly Operation[] {
  const requests = outcome.requests.flatMap((request, index): Operation[] => {
    const calls = outcome.calls.filter((call) => call !== request && findRoot(call) === request);
    const label =
      race.background !== undefined
        ? 'request'
        : race.burst !== undefined
          ? `request ${index + 1}`
          : index === 0
            ? 'first'
            : 'second';
    return request === null ? [] : [{ label, request, calls }];
  });
  if (race.burst !== undefined) return findInterleaved(requests);
  if (race.background === undefined) return requests;
  const work = outcome.calls.filter((call) =>
    call === paused
      ? race.background === 'paused'
      : background.isWork(call) && !isBookkeeping(call),
  );
  const toOperation = (calls: readonly Call[]): Operation => ({
    label: 'background work',
    request: null,
    calls,
  });
  if (race.background === 'running') return [requests.at(-1)!, toOperation(work)];
  const isInPause = ({ sent }: Call): boolean =>
    sent.event > paused!.sent.event && sent.event < (paused!.received?.event ?? 0);
  const isOther = (call: Call): boolean => call.from !== paused!.from || isInPause(call);
  const [own, other] = [work.filter((call) => !isOther(call)), work.filter(isOther)];
  const second = requests[1];
  // The second request may only set off the work that is the rival.
  const isRival =
    second !== undefined &&
    !other.some((call) => isInPause(call) && countConflicts([call], own) > 0);
  return [toOperation(own), isRival ? second : toOperation(other)];
}

/** Returns two requests of which the second made a conflicting call between those of the first. */
function findInterleaved(requests: readonly Operation[]): readonly Operation[] {
  const pairs = requests.flatMap((one, index) =>
    requests.slice(index + 1).map((other) => [one, other] as const),
  );
  const isInterleaved = ([{ calls }, other]: (typeof pairs)[number]): boolean => {
    const between = other.calls.filter(
      ({ sent }) =>
        sent.event > (calls[0]?.sent.event ?? Infinity) && sent.event < calls.at(-1)!.sent.event,
    );
    return countConflicts(between, calls) > 0;
  };
  return pairs.find(isInterleaved) ?? requests.slice(0, 2);
}
