// A feature that is not simulated ends the run, so discovery starts again without the operation.

import type { Trial } from './explore.ts';

/** Each one costs a start of the project. */
const MAX_UNSUPPORTED = 12;

/** By operation, why it cannot be simulated. */
export type Unsupported = ReadonlyMap<string, string>;

/** Returns the first trial if leaving out operations does not help, as when a timer uses the feature. */
export async function exploreSupported(
  explore: (unsupported: Unsupported) => Promise<Trial>,
): Promise<Trial> {
  const unsupported = new Map<string, string>();
  const first = await explore(unsupported);
  let trial = first;
  while (trial.unsupported !== null && unsupported.size < MAX_UNSUPPORTED) {
    const { operation, reason } = trial.unsupported;
    if (unsupported.has(operation)) break;
    unsupported.set(operation, reason);
    trial = await explore(unsupported);
  }
  if ('problem' in trial.exploration) return first;
  // Work that one operation set off may have reached the feature during a later one.
  for (const operation of [...unsupported.keys()].slice(0, -1)) {
    const others = new Map([...unsupported].filter(([name]) => name !== operation));
    const again = await explore(others);
    if ('problem' in again.exploration) continue;
    unsupported.delete(operation);
    trial = again;
  }
  return trial;
}
