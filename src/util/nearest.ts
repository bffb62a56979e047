import { distance as getEditDistance } from 'fastest-levenshtein';

/** Returns the known word with the smallest edit distance from `word`, or null if none is close. */
export function findNearest(word: string, known: Iterable<string>): string | null {
  let best: string | null = null;
  let bestDistance = Math.max(2, Math.floor(word.length / 3)) + 1;
  for (const candidate of known) {
    const distance = getEditDistance(word.toLowerCase(), candidate.toLowerCase());
    if (distance < bestDistance) {
      best = candidate;
      bestDistance = distance;
    }
  }
  return best;
}

const MAX_LISTED = 24;

/** Returns `did you mean "x"?` for a misspelled name, or else a list of the valid names. */
export function suggest(word: string, known: readonly string[]): string {
  const nearest = findNearest(word, known);
  if (nearest !== null) return `did you mean "${nearest}"?`;
  if (known.length === 0) return 'none is defined here, so remove it';
  const more = known.length - MAX_LISTED;
  return `expected one of: ${known.slice(0, MAX_LISTED).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}
