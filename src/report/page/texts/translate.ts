// Overview: The texts of the playground in the reader's language. English is the key of the
// catalogue, as in gettext.

import type { Language } from '../../html/playground-data.ts';
import { CHINESE } from './catalogue.ts';

let language: Language = 'en';

export function getLanguage(): Language {
  return language;
}

export function setLanguage(chosen: Language): void {
  language = chosen;
}

/** Formats a text of the page. `english` must be a literal, so that a test can find it. */
export function t(english: string, values: Readonly<Record<string, string | number>> = {}): string {
  const template = language === 'zh' ? (CHINESE.get(english) ?? english) : english;
  return template.replaceAll(/\{(\w+)\}/g, (whole, name: string) => String(values[name] ?? whole));
}

/** Translates a text that the simulator wrote. An unknown one stays English. */
export function translate(english: string): string {
  return language === 'zh' ? (CHINESE.get(english) ?? english) : english;
}
