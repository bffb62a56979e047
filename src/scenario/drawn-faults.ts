import { RandomStream } from '../sim/engine/random.ts';
import type { Fault } from '../sim/faults/fault.ts';
import { drawSchedule } from '../sim/faults/nemesis.ts';
import type { Scenario } from './scenario.ts';

/** The given faults, and those that the nemesis draws from the seed beside them. */
export function withDrawnFaults(
  given: readonly Fault[],
  nemesis: NonNullable<Scenario['nemesis']>,
  seed: string,
  durationUs: number,
): readonly Fault[] {
  // Not one of the run's streams: a run given this very schedule must have the same hash as the run that drew it.
  const stream = new RandomStream(seed, 'faults/nemesis/schedule');
  const { profile, fromUs, untilUs = Infinity } = nemesis;
  const drawn = drawSchedule(profile, fromUs, Math.min(untilUs, durationUs), stream);
  if (given.length === 0) return drawn;
  const taken = new Set(given.map((fault) => fault.id));
  return [
    ...given,
    ...drawn.map((fault) => (taken.has(fault.id) ? { ...fault, id: `drawn-${fault.id}` } : fault)),
  ];
}
