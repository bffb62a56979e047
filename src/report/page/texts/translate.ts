// Overview: The texts of the playground in the reader's language. English is the key of the
// catalogue, as in gettext.

import { factText, type FactOrText } from '../../../util/index.ts';
import type { Language } from '../../html/playground-data.ts';
import { PAGE_TEXTS, RUN_TEXTS } from './catalogue.ts';
import { fill, Translator } from './translator.ts';

let chinese: Translator | null = null;

export function getLanguage(): Language {
  return chinese === null ? 'en' : 'zh';
}

/** Nothing else refers to the catalogue, so a page that never calls this is bundled without it. */
export function setLanguage(chosen: Language): void {
  chinese = chosen === 'zh' ? new Translator(PAGE_TEXTS, RUN_TEXTS) : null;
}

/** Formats a text of the page. `english` must be a literal, so that a test can find it. */
export function t(english: string, values: Readonly<Record<string, string | number>> = {}): string {
  return fill(chinese?.entries.get(english) ?? english, values);
}

/** Translates a fact by its template, or looks up a fixed label. An unknown text stays as it is. */
export function translate(text: FactOrText): string {
  const english = typeof text === 'string' ? text : factText(text);
  return chinese?.translate(english) ?? english;
}
