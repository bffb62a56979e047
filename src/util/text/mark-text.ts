import { factText, type Fact } from './fact.ts';

/** The key of a mark's text as data. It is a symbol, so hashes and exports leave it out. */
export const MARK_FACT = Symbol('fact');

type Detail = Record<string | symbol, unknown>;

/** Adds to the fields of a mark the words that follow the node's name. */
export function markText(detail: Detail, text: Fact): Detail {
  detail['text'] = factText(text);
  detail[MARK_FACT] = text;
  return detail;
}

/** Like {@link markText}, for a text that is printed as `node: summary`. */
export function markSummary(detail: Detail, summary: Fact): Detail {
  detail['summary'] = factText(summary);
  detail[MARK_FACT] = summary;
  return detail;
}
