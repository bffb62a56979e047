import { expect, it } from 'vitest';

import { createRandom } from '../../../src/bench/checker/generate-history.ts';
import {
  Postponed,
  type Extension,
} from '../../../src/checker/linearizability/search/postponed.ts';

it.each([1, 2, 3])('resumes each extension once, and a cheapest one first: seed %i', (seed) => {
  const randomBelow = createRandom(seed);
  const postponed = new Postponed();
  const waiting = new Set<Extension>();
  let deepest = 0;
  const cost = ({ allowance, completions }: Extension) =>
    allowance * (deepest - completions + 1) ** 2;
  for (let step = 0; step < 300 || waiting.size > 0; step++) {
    // A new dead end makes it select again.
    deepest += 1 + randomBelow(3);
    for (let count = step < 300 ? 1 + randomBelow(3) : 0; count > 0; count--) {
      const extension = {
        configuration: step,
        completions: Math.max(0, deepest - randomBelow(40)),
        allowance: 128 << randomBelow(12),
        maxCrashed: 1,
      };
      postponed.add(extension);
      waiting.add(extension);
    }
    const least = Math.min(...Array.from(waiting, cost));
    const taken = postponed.take(deepest);
    expect([cost(taken), waiting.delete(taken)]).toEqual([least, true]);
    expect(postponed.size).toBe(waiting.size);
  }
});
