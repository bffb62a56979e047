import type { RandomStream } from '../engine/random.ts';
import type { Fault } from './fault.ts';
import {
  fillBag,
  NEMESIS_GENERATORS,
  selectFaults,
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

const REQUESTS = selectFaults(['needs-offer', '!restarts']);

/**
 * Generates further membership changes and transfers, with the ids `admin1`, `admin2` and so on.
 * They are harmless alone, so they must overlap the other faults instead of replacing them.
 */
export function generateAdminRequests(
  profile: NemesisProfile,
  fromUs: number,
  untilUs: number,
  stream: RandomStream,
): Fault[] {
  const weights = Object.fromEntries(REQUESTS.map((kind) => [kind, profile.weights[kind] ?? 0]));
  return generateSchedule({ ...profile, weights }, fromUs, untilUs, stream).map((fault, index) => ({
    ...fault,
    id: `admin${index + 1}`,
  }));
}
