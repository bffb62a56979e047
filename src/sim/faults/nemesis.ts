import type { RandomStream } from '../engine/random.ts';
import type { Fault } from './fault.ts';
import {
  fillBag,
  NEMESIS_GENERATORS,
  SHORT_KINDS,
  type NemesisKind,
  type NemesisProfile,
} from './nemesis-profile.ts';

/**
 * Generates the short faults from `fromUs` to `untilUs`, with the ids `f1`, `f2` and so on. A
 * fault of an `omitted` kind still consumes its id and its random numbers, so omitting a kind does
 * not change the other faults of a seed.
 */
export function generateSchedule(
  profile: NemesisProfile,
  fromUs: number,
  untilUs: number,
  stream: RandomStream,
  omitted: readonly NemesisKind[] = [],
): Fault[] {
  const bag = fillBag(profile, SHORT_KINDS);
  if (bag.length === 0) return [];
  const faults: Fault[] = [];
  let atUs = fromUs + stream.between(profile.gapMinUs, profile.gapMaxUs);
  for (let number = 1; atUs < untilUs; number += 1) {
    const kind = stream.pick(bag);
    const action = NEMESIS_GENERATORS.get(kind)!.draw(stream);
    const forUs = stream.between(profile.forMinUs, profile.forMaxUs);
    if (!omitted.includes(kind))
      faults.push({ id: `f${number}`, start: { atUs }, end: { forUs }, action });
    atUs += stream.between(profile.gapMinUs, profile.gapMaxUs);
  }
  return faults;
}
