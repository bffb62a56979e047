import { impossibleNesting } from './nesting.ts';
import type { Passages } from './passages.ts';

/** Last in, first out: values whose times on the stack cannot lie within one another as they must. */
export function outOfNest({ held, begin, end }: Passages): readonly number[] | undefined {
  return impossibleNesting(
    held.map(({ put, take }) => ({
      pushBegan: begin(put),
      pushEnded: end(put),
      popBegan: begin(take),
      popEnded: end(take),
    })),
  );
}
