import { IS_FULL_RUN, scaled } from './full-run.ts';
import { SAMPLE_SEED } from './sample-seed.mjs';
import { shuffle } from './shuffle.ts';

/** `npm run release:check` sets this to run cases that the sample of `.ci/run` left out. */
export const IS_SECOND_SAMPLE = process.env['SPLITBRAIN_TEST_SECOND_SAMPLE'] === '1';
/** The second sample is at most this many times as large. Most matrices have no further cases. */
const SECOND_SAMPLE_FACTOR = 3;

/**
 * Returns all cases in a full run, and otherwise `count` of them (by default a third). Do not sample
 * tests with snapshots: those of the other cases would be obsolete.
 */
export function sample<Case>(
  cases: readonly Case[],
  count = scaled(cases.length),
): readonly Case[] {
  if (IS_FULL_RUN || count >= cases.length) return cases;
  const order = shuffle(Object.keys(cases), SAMPLE_SEED);
  const chosen = new Set(
    IS_SECOND_SAMPLE
      ? order.slice(count, count * (1 + SECOND_SAMPLE_FACTOR))
      : order.slice(0, count),
  );
  return cases.filter((_, index) => chosen.has(String(index)));
}
