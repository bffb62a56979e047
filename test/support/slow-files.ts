import { readFileSync } from 'node:fs';

import { sample } from './sample.ts';

const GROUP_SIZE = 4;

/** The files whose tests are mostly slow, and do not use `sampleTests`. The slowest come first. */
export const SLOW_FILES: readonly string[] = readFileSync(
  new URL('slow-files.txt', import.meta.url),
  'utf8',
)
  .trim()
  .split('\n');

/**
 * Lists the files that CI leaves out. It runs one of each group of neighbors, so that every sample
 * takes about as long. Without a seed, as in `npm run test:long NAME`, none is left out.
 */
export function listFilesLeftOut(): string[] {
  if (!process.env['SPLITBRAIN_TEST_SEED']) return [];
  const positions = sample([...Array(GROUP_SIZE).keys()], 1);
  return SLOW_FILES.filter((_, index) => !positions.includes(index % GROUP_SIZE));
}
