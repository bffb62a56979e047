// A state that the service repairs later is checked after that repair.

import type { Call } from '../../sim/index.ts';
import { countConflicts, mayWrite } from './call-relations.ts';
import type { Difference } from './finding.ts';
import { toText } from './noise.ts';
import { ErrorResponse } from './observe.ts';
import type { Recording } from './recording.ts';
import type { Outcome } from './trial-runner.ts';

/** Returns a trial as it was at one of its later looks. */
export function atLook<Late extends Outcome>(outcome: Late, look: number): Late {
  return { ...outcome, ...outcome.later[look]! };
}

/**
 * Whether the later writes of background work can reach what differs. A write to a mock can change
 * what the mocks have received, or data that the requests wrote there and that reads fetch.
 */
export function mayRepair(
  { nodes, samples }: Recording,
  laterWork: readonly Call[],
  writes: readonly Call[],
  { places }: Difference,
): boolean {
  const hasOtherEffects = places.some(([part]) => part === 'effects');
  const reads = samples.flatMap(({ isRead, calls }) => (isRead ? calls : []));
  const holdsData = (mock: Call['to']): boolean =>
    writes.some(({ to }) => to === mock) &&
    reads.some((call) => call.to === mock && !mayWrite(call));
  return (
    countConflicts(laterWork, writes) > 0 ||
    laterWork.some(({ to }) => nodes[to]!.role === 'mock' && (hasOtherEffects || holdsData(to)))
  );
}

/**
 * Whether a later look at a serial trial still shows the places that differed. It does not after
 * the session has expired, for example, although all trials then agree.
 */
export function stillShows(early: Outcome, late: Outcome, { places }: Difference): boolean {
  return places.every(([part, place]) => {
    if (part !== 'reads' && part !== 'followUps') return true;
    const [before, after] = [early[part][place], late[part][place]];
    if (before === undefined) return true;
    if (part === 'reads')
      return before instanceof ErrorResponse || !(after instanceof ErrorResponse);
    // Only the last look has follow-ups, and other places decide until then.
    if (after === undefined)
      return places.some(([other]) => other === 'reads' || other === 'effects');
    return typeof before === 'string'
      ? toText(before) === toText(after)
      : typeof after !== 'string';
  });
}
