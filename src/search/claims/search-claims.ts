import type { Chapter, Claim } from './claim.ts';

/** The claims of only this many of the best scenarios are results. */
const MAX_SCENARIOS = 5;

/**
 * Returns the claims for a query in English or Chinese, best first.
 * @param found The results of the scenario search, which knows synonyms and word stems.
 */
export function searchClaims(
  chapters: readonly Chapter[],
  query: string,
  found: readonly { readonly name: string }[],
): Claim[] {
  const wanted = normalize(query);
  if (wanted === '') return [];
  const best = found.slice(0, MAX_SCENARIOS).map(({ name }) => name.split('/').at(-1));
  const listTexts = (text: Claim['text'] | undefined): string[] =>
    text === undefined ? [] : [text.en, text.zh];
  const has = (texts: readonly string[]): boolean =>
    texts.some((text) => normalize(text).includes(wanted));
  const ranked = chapters.flatMap((chapter) =>
    chapter.sections.flatMap(({ title, terms = [], claims }) => {
      const names = [...listTexts(title), ...terms];
      return claims.map((claim) => ({
        claim,
        rank: [
          [...names, ...listTexts(chapter.title)].map(normalize).includes(wanted),
          has(listTexts(claim.text)),
          has(names),
          claim.scenarios.some((name) => best.includes(name)),
          has([...listTexts(claim.reason), ...listTexts(chapter.title)]),
        ].indexOf(true),
      }));
    }),
  );
  return ranked
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) => a.rank - b.rank)
    .map(({ claim }) => claim);
}

/** Chinese texts differ in their spaces around Latin words, and in the width of brackets. */
function normalize(text: string): string {
  return text
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[\s\p{P}]/gu, '');
}
