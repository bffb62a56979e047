// Ends the fault phase after `duration`, or extends it for `workload.minSuccesses`. An extension has
// periods with and without new faults. A period with faults only follows one in which the system
// worked, because another restart could free a system that is stuck, and so hide a liveness bug.

import { READS } from '../../checker/index.ts';
import { countInvocations } from '../checks/operation-counts.ts';
import { MAX_DURATION_FACTOR } from '../model/scenario.ts';
import type { World } from '../run/world.ts';

type Period = 'faults' | 'recovery';

interface Successes {
  readonly total: number;
  /** The lesser of the counts of reads and of writes, as far as the workload has them. */
  readonly scarcest: number;
}

/** The rest of `maxEvents` is left for the last periods and the liveness phase. */
const MAX_EVENT_SHARE = 1 / 4;

/** Call it at the start of the fault phase. */
export function scheduleHeal(world: World, heal: () => void): void {
  const { simulation, faults } = world;
  const { durationUs } = world.scenario;
  const maxUs = MAX_DURATION_FACTOR * durationUs;
  const startUs = simulation.nowUs;
  const scheduleEnd = (period: Period, fromUs: number, untilUs: number): void => {
    const findNext = (): Period | null =>
      untilUs < maxUs ? selectNext(world, period, fromUs) : null;
    const end = (): void => {
      const next = findNext();
      if (next === null) faults.afterExtensions(heal);
      else {
        const nextUs = Math.min(maxUs, untilUs + Math.ceil(durationUs / 2));
        world.extendFaultPhase(nextUs, next === 'faults');
        scheduleEnd(next, untilUs, nextUs);
      }
    };
    simulation.control(startUs + untilUs, 'heal', end, () =>
      findNext() === null ? 'heal' : 'the fault phase is extended for workload.minSuccesses',
    );
  };
  scheduleEnd('faults', 0, durationUs);
}

/** Returns what follows the period that began at `fromUs`, or null if the fault phase is over. */
function selectNext(world: World, ended: Period, fromUs: number): Period | null {
  const { workload, maxEvents } = world.scenario;
  if (workload?.minSuccesses === undefined) return null;
  if (ended === 'recovery' && countSuccesses(world, fromUs).scarcest > 0) return 'faults';
  // A stored run gets all its faults, even if changed code succeeds sooner.
  if (world.faults.hasLaterFaults) return 'recovery';
  if (world.simulation.trace.events >= MAX_EVENT_SHARE * maxEvents) return null;
  const { total, scarcest } = countSuccesses(world, 0);
  return total < workload.minSuccesses || scarcest === 0 ? 'recovery' : null;
}

/** Counts the successful operations that were invoked at `fromUs` or later. */
function countSuccesses(world: World, fromUs: number): Successes {
  const { workload, subject } = world.scenario;
  const history = world.buildHistory();
  const [all, earlier] = [countInvocations(history, Infinity), countInvocations(history, fromUs)];
  const byIsRead = new Map<boolean, number>();
  for (const { f, weight } of workload!.mix) {
    if (weight === 0) continue;
    const isRead = READS.includes(f) || subject.readOnlyOperations?.includes(f) === true;
    const count = (all.get(f)?.succeeded ?? 0) - (earlier.get(f)?.succeeded ?? 0);
    byIsRead.set(isRead, (byIsRead.get(isRead) ?? 0) + count);
  }
  const counts = [...byIsRead.values()];
  return { total: counts.reduce((sum, count) => sum + count), scarcest: Math.min(...counts) };
}
