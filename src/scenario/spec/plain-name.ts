/** People's words as the name of a scenario, at most `longest` letters; empty when no letter of theirs is of the alphabet. */
export function plainName(words: string, longest = Infinity): string {
  return words
    .normalize('NFD')
    .replaceAll(/\p{M}/gu, '')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replace(/^-/, '')
    .slice(0, longest)
    .replace(/-$/, '');
}
