import { delimiter } from 'node:path';

/**
 * Returns the Node.js binaries given as arguments, or else in SPLITBRAIN_TEST_NODES (separated like
 * PATH), or else null.
 */
export function readGivenBinaries() {
  if (process.argv.length > 2) return process.argv.slice(2);
  const listed = process.env.SPLITBRAIN_TEST_NODES;
  return listed ? listed.split(delimiter) : null;
}
