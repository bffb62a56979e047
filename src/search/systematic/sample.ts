// Samples runs with more faults than can be enumerated. These guesses only choose what to try.

import type { RandomStream } from '../../sim/index.ts';
import { groupBy } from '../../util/index.ts';
import { CRASHES, type StepFault } from './step-faults.ts';
import type { Trial } from './trial.ts';

const DEPTHS = [1, 2, 3, 3, 3, 3, 4, 4, 5];
/** The number of last faults that share the runs which lead up to them. */
const FAN_OUT = 12;
const SAME_FAMILY_PPM = 600_000;

/** Walks from a run without faults to a random depth, and tries several faults there. */
export function* sampleTrials(root: Trial, stream: RandomStream): Generator<Trial, void> {
  let trial = root;
  for (let left = stream.pick(DEPTHS); left > 1; left -= 1) {
    const [index] = drawFaults(trial, stream);
    if (index === undefined) break;
    trial = trial.withFault(index);
    trial.needsSteps = true;
    yield trial;
    if (trial.endings.length === 0 || stream.chance(500_000)) continue;
    trial = trial.withEnding(drawEnding(trial, stream));
    trial.needsSteps = true;
    yield trial;
  }
  for (const index of drawFaults(trial, stream).slice(0, FAN_OUT)) {
    let last = trial.withFault(index);
    yield last;
    while (last.endings.length > 0) yield (last = last.withEnding(drawEnding(last, stream)));
  }
}

function getFamily({ kind }: StepFault): string {
  return CRASHES.includes(kind) ? 'crash' : kind;
}

/** Returns the positions of the next faults of one family, with early ones more often first. */
function drawFaults({ nextFaults, faults }: Trial, stream: RandomStream): number[] {
  const families = groupBy([...nextFaults.keys()], (index) => getFamily(nextFaults[index]!));
  if (families.size === 0) return [];
  const previous = faults.at(-1);
  const same =
    previous && stream.chance(SAME_FAMILY_PPM) ? families.get(getFamily(previous)) : undefined;
  return (same ?? stream.pick([...families.values()]))
    .map((index, rank) => ({
      index,
      key: stream.below(1000) * (previous === undefined ? 1 : rank + 2),
    }))
    .sort((a, b) => a.key - b.key)
    .map(({ index }) => index);
}

function drawEnding({ endings }: Trial, stream: RandomStream): number {
  return stream.below(endings.length);
}
