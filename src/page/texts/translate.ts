// Overview: The texts of the playground in the reader's language. The English template is the key
// of the catalogue, as in gettext.

import { splitAnomaly } from '../../checker/index.ts';
import { factText, type Fact, type FactOrText, type Parameter } from '../../util/index.ts';
import type { Language } from '../../report/html/playground-data.ts';
import { CATALOGUE } from './catalogue.ts';

export const PLACEHOLDER = /\{(\w+)\}/g;
const HAN = /\p{sc=Han}/u;
const WIDE_PUNCTUATION = /[，。、：；（）“”]/;

let chinese: ReadonlyMap<string, string> | null = null;

export function getLanguage(): Language {
  return chinese === null ? 'en' : 'zh';
}

/** Nothing else refers to the catalogue, so a page that never calls this is bundled without it. */
export function setLanguage(chosen: Language): void {
  chinese = chosen === 'zh' ? new Map(CATALOGUE.flatMap((part) => Object.entries(part))) : null;
}

/** Formats a text of the page. `english` must be a literal, so that a test can find it. */
export function t(english: string, values: Readonly<Record<string, string | number>> = {}): string {
  return translate(english).replaceAll(PLACEHOLDER, (whole, name: string) =>
    String(values[name] ?? whole),
  );
}

/** Translates a fact by its template, or looks up a fixed label. An unknown text stays as it is. */
export function translate(text: FactOrText): string {
  if (typeof text === 'string') return chinese?.get(text) ?? text;
  return chinese === null ? factText(text) : translateFact(splitAnomaly(text));
}

function translateFact({ template, parameters, words = {} }: Fact): string {
  if (parameters.length === 0) return translate(template);
  const values = parameters.map((value, index) => translateParameter(words[index] ?? value));
  return translate(template)
    .split(/\{(\d+)\}/)
    .map((part, index) => (index % 2 === 0 ? part : (values[Number(part)] ?? '')))
    .reduce(join);
}

/** A scalar is a name or a value, so it is never looked up. */
function translateParameter(parameter: Parameter): string {
  if (typeof parameter !== 'object' || parameter === null) return String(parameter);
  return 'template' in parameter
    ? translateFact(parameter)
    : parameter.map(translateParameter).join('、');
}

/** Chinese has a space next to a Latin word, but none between its own words or at its punctuation. */
function join(before: string, after: string): string {
  const [left, right] = [before.trimEnd(), after.trimStart()];
  if (left === '' || right === '') return before + after;
  const ends = [left.slice(-1), right.charAt(0)];
  if (ends.every((end) => HAN.test(end)) || WIDE_PUNCTUATION.test(ends.join('')))
    return left + right;
  return HAN.test(ends.join('')) ? `${left} ${right}` : before + after;
}
