import { IS_FULL_RUN, scaled } from './full-run.ts';
import { SAMPLE_SEED } from './sample-seed.mjs';
import { shuffle } from './shuffle.ts';

/** `npm run test:full` sets this to learn which files a config runs only as part of a sample. */
const IS_EMPTY = process.env['SPLITBRAIN_TEST_EMPTY_SAMPLE'] === '1';

/**
 * Returns all cases in a full run, and otherwise `count` of them (by default a third). For tests with
 * snapshots, use `sampleTests`: here, those of the other cases would be obsolete.
 */
export function sample<Case>(
  cases: readonly Case[],
  count = scaled(cases.length),
): readonly Case[] {
  if (IS_FULL_RUN || count >= cases.length) return cases;
  if (IS_EMPTY) return [];
  const chosen = new Set(shuffle(Object.keys(cases), SAMPLE_SEED).slice(0, count));
  return cases.filter((_, index) => chosen.has(String(index)));
}
