// The known finds. A failure counts as one only if it violates the property of its bug.
import { readFileSync } from 'node:fs';

const readJson = (file) => JSON.parse(readFileSync(new URL(file, import.meta.url), 'utf8'));

/** The property and the last failing run of each bug, or null for a bug that is not found. */
export const FINDS = readJson('finds.json');

/** The verdict, the violated property and the reason for each correct service that does not pass. */
export const SHORTFALLS = readJson('shortfalls.json');

/** Returns the failure of a campaign that shows its known bug, or undefined. */
export function findKnownFailure({ name, buckets }) {
  return buckets.find(({ property }) => property === FINDS[name]?.property);
}

/** Returns a message if a campaign on a buggy variant has lost its find, or else null. */
export function describeLostFind(result) {
  const { name } = result;
  if (!(name in FINDS)) return `${name} has no entry in benchmarks/races/finds.json: add one`;
  if (FINDS[name] === null || findKnownFailure(result) !== undefined) return null;
  const { property, run } = FINDS[name];
  return `${name} is no longer found: no run violated ${property}, as run ${run} once did`;
}
