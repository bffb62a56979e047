// Translates finished sentences by matching them against keys with `{placeholders}`.

export type Texts = Readonly<Record<string, string>>;

interface Pattern {
  /** The texts before, between and after the placeholders. */
  readonly literals: readonly string[];
  readonly names: readonly string[];
  readonly translation: string;
}

export const PLACEHOLDER = /\{(\w+)\}/g;
/** These placeholders stand for prose, even if it is one word. In others, one word is a name. */
const PROSE_NAME = /^(?:text|reason|role|outcome|state|property|request|command)\d?$/;
const NUMBER_NAME = /^(?:n|count|time)\d?$/;
/** A list is separated by spaces, so it may be any words without punctuation. */
const LIST_NAME = /^list\d?$/;
const QUOTED_OR_MEASURED = /"[^"]*(?:"|…|\.{3})|\d (?:[mµu]?s|min|h|[kKM]?i?B)\b/g;

/** Bounds the work for one sentence, which may contain a user's text. */
const MAX_ATTEMPTS = 2000;
const MAX_LENGTH = 2000;
const MAX_CACHED = 5000;

export function fill(template: string, values: Readonly<Record<string, string | number>>): string {
  return template.replaceAll(PLACEHOLDER, (whole, name: string) => String(values[name] ?? whole));
}

export class Translator {
  readonly entries: ReadonlyMap<string, string>;
  readonly #patterns: readonly Pattern[];
  readonly #cache = new Map<string, string>();
  #attempts = 0;

  /** @param exact Texts that are only looked up, and never matched against a sentence. */
  constructor(exact: readonly Texts[], matched: readonly Texts[]) {
    this.entries = new Map([...exact, ...matched].flatMap((part) => Object.entries(part)));
    this.#patterns = matched
      .flatMap((part) => Object.entries(part).map(parsePattern))
      .filter(({ names }) => names.length > 0)
      .sort((a, b) => b.literals.join('').length - a.literals.join('').length);
  }

  /** A sentence with an unknown part stays English as a whole. */
  translate(english: string): string {
    if (english.length > MAX_LENGTH) return english;
    if (this.#cache.size >= MAX_CACHED) this.#cache.clear();
    this.#attempts = 0;
    const translation = this.#cache.get(english) ?? this.#translateProse(english) ?? english;
    this.#cache.set(english, translation);
    return translation;
  }

  #translateProse(text: string): string | null {
    const known = this.entries.get(text);
    if (known !== undefined) return known;
    const bare = text.replace(/(?<!\.)\.$/, '');
    const initial = bare.charAt(0);
    const spellings = new Set([initial, initial.toLowerCase(), initial.toUpperCase()]);
    // A single word keeps its case, which tells the message `Confirm` from the outcome `confirm`.
    const found = this.#find(
      bare.includes(' ') ? [...spellings].map((letter) => letter + bare.slice(1)) : [bare],
    );
    return found?.replace(/。?$/, bare === text ? '' : '。') ?? null;
  }

  #find(spellings: readonly string[]): string | null {
    for (const text of spellings) {
      const known = this.entries.get(text) ?? this.entries.get(`${text}.`);
      if (known !== undefined) return known;
    }
    for (const pattern of this.#patterns) {
      const { literals, translation } = pattern;
      const text = spellings.find((spelling) => spelling.startsWith(literals[0]!));
      if (text === undefined || !literals.every((literal) => text.includes(literal))) continue;
      const values = this.#match(pattern, 0, text.slice(literals[0]!.length));
      if (values !== null) return tidySpaces(fill(translation, values));
    }
    return null;
  }

  /** Returns the values of the placeholders from `index` on, whose text starts `rest`. */
  #match(pattern: Pattern, index: number, rest: string): Texts | null {
    const name = pattern.names[index];
    if (name === undefined) return rest === '' ? {} : null;
    const literal = pattern.literals[index + 1]!;
    let end = literal === '' ? rest.length : rest.indexOf(literal, 1);
    for (; end > 0 && this.#attempts++ < MAX_ATTEMPTS; end = rest.indexOf(literal, end + 1)) {
      const tail = rest.slice(end + literal.length);
      if (index === pattern.names.length - 1 && tail !== '') continue;
      const value = this.#translatePart(name, rest.slice(0, end));
      const others = value === null ? null : this.#match(pattern, index + 1, tail);
      if (others !== null) return { ...others, [name]: value! };
      if (tail === '') break;
    }
    return null;
  }

  #translatePart(name: string, part: string): string | null {
    if (NUMBER_NAME.test(name)) return /^[-+#]?\d/.test(part) && isData(part) ? part : null;
    if (LIST_NAME.test(name)) return /^[\w .…>-]+$/.test(part) || isData(part) ? part : null;
    const joined = part.replace(/ and (?=[\w-]+$)/, ', ');
    return !PROSE_NAME.test(name) && isData(joined) ? joined : this.#translateProse(part);
  }
}

function parsePattern([key, translation]: [string, string]): Pattern {
  const parts = key.replace(/\.$/, '').split(PLACEHOLDER);
  return {
    literals: parts.filter((_, index) => index % 2 === 0),
    names: parts.filter((_, index) => index % 2 === 1),
    translation,
  };
}

/** Whether this is a name, a value, a measurement or a list of those. */
function isData(part: string): boolean {
  const rest = part
    .replaceAll(QUOTED_OR_MEASURED, '0')
    .replaceAll(/\[[^[\]]*\]|\{[^{}]*\}/g, '0')
    .replaceAll(/, | (?:[=|/+→]|->) /g, '');
  return !/[ "]|[,:;]$/.test(rest);
}

/** A template has spaces around a name, but none belongs between two Chinese words. */
function tidySpaces(text: string): string {
  return text.replaceAll(/("[^"]*")|(?<=[\p{sc=Han}）]) (?=\p{sc=Han})/gu, '$1');
}
