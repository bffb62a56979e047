import type { FaultEntry } from '../../scenario/index.ts';
import type { RecordedFaults } from './recorded-faults.ts';

type Faults = readonly FaultEntry[];
type Hints = Pick<RecordedFaults, 'isFailureDuringFaults' | 'listPinned' | 'rankPartners'>;

/** The number of faults that are tried as a pair with the last one, before the general search. */
const MAX_PARTNERS = 3;

/**
 * Finds few faults that still fail. `faults` is in the order in which they started, and is known to
 * fail, while the empty list is known to pass.
 *
 * Removing a fault shifts the timing of all later ones, but of no earlier one. The search therefore
 * first removes faults from the end, which finds the last one that is required. That one is then
 * tried alone and in pairs, both at its time and pinned to a request that it hit.
 */
export function minimizeFaults(
  faults: Faults,
  hints: Hints,
  fails: (faults: Faults) => boolean,
): Faults {
  const nearest = faults.slice(-1);
  if (hints.isFailureDuringFaults && fails(nearest)) return nearest;
  let smallest: Faults = faults.slice(0, findShortestPrefix(faults, fails));
  const last = smallest.at(-1)!;
  const failsWith = (earlier: Faults): boolean => {
    const found = listVersions(earlier, last, hints).find(fails);
    smallest = found ?? smallest;
    return found !== undefined;
  };
  let suspects = hints.rankPartners(last, smallest.slice(0, -1));
  if (failsWith([]) || suspects.slice(0, MAX_PARTNERS).some((one) => failsWith([one])))
    return smallest;
  // Each bisection finds one more required fault. The suspects and `required` together fail.
  const required: FaultEntry[] = [];
  do {
    const length = findShortestPrefix(suspects, (some) => failsWith([...some, ...required]));
    required.push(suspects[length - 1]!);
    suspects = suspects.slice(0, length - 1);
  } while (!failsWith(required) && suspects.length > 0);
  return smallest;
}

/** Lists the schedules to try for one choice of faults. A larger choice gets fewer. */
function listVersions(earlier: Faults, last: FaultEntry, hints: Hints): Faults[] {
  const pinned = hints.listPinned(last, earlier);
  const timed = [...earlier, last];
  if (earlier.length > 1) return [timed, ...pinned.slice(0, 1).map((one) => [...earlier, one])];
  const partners = earlier.flatMap((partner) => hints.listPinned(partner, []).slice(0, 1));
  return [
    timed,
    ...pinned.map((one) => [...earlier, one]),
    ...partners.map((partner) => [partner, pinned[0] ?? last]),
  ];
}

/** Returns a length for which the prefix fails, and for which one fault less passes. */
function findShortestPrefix(faults: Faults, fails: (faults: Faults) => boolean): number {
  let [passing, failing] = [0, faults.length];
  while (failing - passing > 1) {
    const middle = (passing + failing) >>> 1;
    if (fails(faults.slice(0, middle))) failing = middle;
    else passing = middle;
  }
  return failing;
}
