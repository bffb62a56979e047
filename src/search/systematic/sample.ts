// Samples runs with more faults than can be enumerated. These guesses only choose what to try.

import type { RandomStream } from '../../sim/index.ts';
import { groupBy } from '../../util/index.ts';
import { CRASHES, type StepFault } from './step-faults.ts';
import type { Trial } from './trial.ts';

const WALKS = 4;
const NOISY_RUNS = 6;
const MAX_FAULTS = 5;

/**
 * Yields a few dozen runs: walks down the tree from `root`, and runs on noisy links.
 * @param findNoisy Returns another noisy run for each index.
 */
export function* sampleTrials(
  root: Trial,
  findNoisy: (index: number) => Trial,
  stream: RandomStream,
): Generator<Trial, void> {
  const [walks, noisyRuns] = root.isCostly ? [1, 1] : [WALKS, NOISY_RUNS];
  for (let count = 0; count < walks; count += 1) yield* walk(root, MAX_FAULTS, stream);
  for (let index = 0; index < noisyRuns; index += 1) {
    const noisy = findNoisy(index);
    noisy.needsSteps = index === 1;
    yield noisy;
    if (noisy.needsSteps) yield* walk(noisy, 2, stream);
  }
}

/** Adds one fault after another. As in swarm testing, a walk keeps to one or two families. */
function* walk(root: Trial, maxFaults: number, stream: RandomStream): Generator<Trial, void> {
  const all = [...new Set(root.nextFaults.map(getFamily))];
  if (all.length === 0) return;
  const drawFamily = (): string =>
    all.includes('crash') && stream.chance(300_000) ? 'crash' : stream.pick(all);
  const families = stream.chance(500_000) ? [drawFamily()] : [drawFamily(), drawFamily()];
  let trial = root;
  while (trial.faults.length < maxFaults) {
    const index = drawFault(trial, stream.pick(families), stream);
    if (index === undefined) return;
    const open = trial.withFault(index);
    open.needsSteps = true;
    yield open;
    trial = open;
    if (open.endings.length === 0) continue;
    // Each fault that lasts has the same chance to end, and it more often ends soon.
    const byFault = groupBy([...open.endings.keys()], (position) => open.endings[position]!.index);
    const ended = open.withEnding(pickEarly(stream.pick([...byFault.values()]), stream));
    ended.needsSteps = stream.chance(400_000);
    yield ended;
    if (ended.needsSteps) trial = ended;
  }
}

function getFamily({ kind }: StepFault): string {
  return CRASHES.includes(kind) ? 'crash' : kind;
}

/** The first fault strikes anywhere. A later one more often strikes soon after the one before. */
function drawFault(
  { nextFaults, faults }: Trial,
  family: string,
  stream: RandomStream,
): number | undefined {
  const own = [...nextFaults.keys()].filter((index) => getFamily(nextFaults[index]!) === family);
  if (own.length === 0) return undefined;
  return faults.length === 0 ? stream.pick(own) : pickEarly(own, stream);
}

function pickEarly<T>(items: readonly T[], stream: RandomStream): T {
  return items[stream.below(1 + stream.below(items.length))]!;
}
