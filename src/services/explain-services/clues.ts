import { type Call } from '../../sim/index.ts';
import { getRequestText } from '../../report/text/request-text.ts';

/** An id or a value that a failure names, and that calls may mention. */
export interface Clue {
  readonly value: string;
  /** A short number is too common on its own, so a call must also contain this word. */
  readonly label?: string;
}

const QUOTED = /(?<!\w)(["'])((?:(?!\1)[^\\\n]|\\.){1,80})\1(?!\w|\s*:)/g;
const NUMBER = /^-?\d+(?:\.\d+)?$/;
/** Words that precede a number in the text of an assertion, and not in the user's data. */
const NOT_LABELS = /^(?:actual|expected|got|but|and|not|was|status|responded|line|equal|than)$/i;
const MAX_CANDIDATES = 50;
const MAX_FOLLOWED = 6;
const MIN_UNLABELLED_DIGITS = 4;
/** A value of this length is too long to be part of an unrelated one. */
const UNIQUE_LENGTH = 12;

/** Returns the quoted strings and the tokens with a digit in a text, in order. */
export function extractClues(text: string): Clue[] {
  const found = [...text.matchAll(QUOTED)].map(({ 2: value, index }) => ({ value: value!, index }));
  const clues: (Clue & { readonly index: number })[] = found.filter(({ value }) =>
    isDistinctive(value),
  );
  for (const { index } of text.matchAll(/(?<![\w.@-])-?[\w.@-]*\d/g)) {
    const value = /^-?\w(?:[\w.@-]*\w)?/.exec(text.slice(index))?.[0] ?? '';
    const word = /([A-Za-z]\w{2,})["']?[\s:=#]+["']?$/.exec(text.slice(0, index).slice(-40))?.[1];
    if (isDistinctive(value)) clues.push({ value, index });
    else if (NUMBER.test(value) && word !== undefined && !NOT_LABELS.test(word))
      clues.push({ value, index, label: word.replace(/(?:_id|Id|s)$/, '').toLowerCase() });
  }
  const sorted = clues.sort((a, b) => a.index - b.index);
  return [...new Map(sorted.map((clue) => [clue.value, clue])).values()];
}

/** Drops the clues that no call mentions. An id is followed alone, and other values together. */
export function selectClues(calls: readonly Call[], clues: readonly Clue[]): Clue[] {
  const known = clues
    .slice(0, MAX_CANDIDATES)
    .filter((clue) => calls.some((call) => call.routine === null && mentions(call, clue)));
  const id = known.find(isIdentifier);
  return id === undefined ? known.slice(0, MAX_FOLLOWED) : [id];
}

export function isDistinctive(value: string): boolean {
  return value.length >= (NUMBER.test(value) ? MIN_UNLABELLED_DIGITS : 2);
}

/** Whether the value identifies one thing, like `job-17` or a UUID, and is not a name or a count. */
export function isIdentifier({ value, label }: Clue): boolean {
  return label === undefined && /\d/.test(value) && !/\s/.test(value);
}

/** Returns the generated ids in a text, which can be followed without any context. */
export function extractUniqueIds(text: string): Clue[] {
  return extractClues(text).filter(
    (clue) =>
      isIdentifier(clue) &&
      /^[\w-]+$/.test(clue.value) &&
      /[a-z]/i.test(clue.value) &&
      clue.value.length >= UNIQUE_LENGTH &&
      !/^\d{4}-\d\d-\d\d/.test(clue.value),
  );
}

export function containsValue(text: string, value: string): boolean {
  if (value.length >= UNIQUE_LENGTH) return text.includes(value);
  for (let at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
    const [before, after] = [text.slice(Math.max(0, at - 1), at), text.slice(at + value.length)];
    if (!/[\w.$-]/.test(before) && !/^(?:[\w-]|\.\d| (?:rows?|bytes?)\b)/.test(after)) return true;
  }
  return false;
}

/** Returns the response without an HTTP status, which is never the user's value. */
export function getResponseText({ protocol, response }: Call): string {
  const text = response?.text ?? '';
  return protocol === 'http' ? text.replace(/^\d{3}\b/, '') : text;
}

export function mentionsInRequest(call: Call, clue: Clue): boolean {
  const isInCommand = clue.label === undefined && containsValue(call.command, clue.value);
  return (isInCommand || containsValue(getRequestText(call), clue.value)) && hasLabel(call, clue);
}

export function mentions(call: Call, clue: Clue): boolean {
  return (
    mentionsInRequest(call, clue) ||
    (containsValue(getResponseText(call), clue.value) && hasLabel(call, clue))
  );
}

function hasLabel(call: Call, { label }: Clue): boolean {
  if (label === undefined) return true;
  return `${call.command} ${call.body ?? ''} ${getResponseText(call)}`
    .toLowerCase()
    .includes(label);
}
