// Finds secrets in text that may have been encoded, escaped several times, or cut off.

/** The fewest characters of a secret that are recognized in front of an ellipsis. */
const MIN_CUT_LENGTH = 4;
/** The same without an ellipsis. */
const MIN_PREFIX_LENGTH = 12;
const MIN_ENCODED_LENGTH = 8;
/** The text may have been cut in the middle of an escape. */
const ELLIPSIS = /(?:(?:%\w{0,2}){1,4}|\\+\w{0,4})?[^\w\s]{0,3}(?:\.\.\.|…)/y;
const PLAIN = /[A-Za-z\d]/;
const ESCAPED_SPACE = String.raw`(?:\s|\\+[nrt]|%(?:25)*(?:20|0[9ad])|\+){1,200}`;
const ENTITY = String.raw`&(?:amp;)*(?:[a-z]{2,4}|#\d+);|#\d+;`;

/** One character of a secret, or a run of spaces. A pattern matches its escapes too. */
type Unit = string | RegExp;

/** The offsets of a secret in a text. */
export type Span = readonly [start: number, end: number];

export class SecretMatcher {
  /** The forms of the secrets, by the pattern that matches their first characters. */
  readonly #forms = new Map<string, { readonly start: RegExp; readonly all: Unit[][] }>();
  readonly #anyStart: RegExp;
  readonly #isPublic: (text: string) => boolean;

  /** @param isPublic Whether a text that only begins like a secret is a known name. */
  constructor(secrets: readonly string[], isPublic: (text: string) => boolean) {
    this.#isPublic = isPublic;
    for (const form of new Set(secrets)) {
      const units = toUnits(form);
      const source = units
        .slice(0, MIN_CUT_LENGTH)
        .map((unit) => (typeof unit === 'string' ? unit : unit.source))
        .join('');
      const group = this.#forms.get(source) ?? { start: new RegExp(source, 'iy'), all: [] };
      group.all.push(units);
      this.#forms.set(source, group);
    }
    this.#anyStart = new RegExp([...this.#forms.keys()].join('|') || '(?!)', 'gi');
  }

  /** Lists the places of the secrets in order. Overlapping secrets are one place. */
  find(text: string): Span[] {
    const spans: Span[] = [];
    const anyStart = this.#anyStart;
    anyStart.lastIndex = 0;
    for (let match = anyStart.exec(text); match !== null; match = anyStart.exec(text)) {
      const { index } = match;
      anyStart.lastIndex = index + 1;
      let end = index;
      for (const { start, all } of this.#forms.values())
        if (matchAt(start, text, index) >= 0)
          for (const units of all) end = Math.max(end, this.#findEnd(units, text, index));
      if (end === index) continue;
      const last = spans.at(-1);
      if (last === undefined || last[1] < index) spans.push([index, end]);
      else spans[spans.length - 1] = [last[0], Math.max(last[1], end)];
    }
    return spans;
  }

  /** Returns the end of the secret or of a telling prefix of it, or `start` if there is neither. */
  #findEnd(units: readonly Unit[], text: string, start: number): number {
    let at = start;
    // A prefix ends in a letter or digit, because a quote may belong to the surrounding text.
    let [prefixEnd, prefixLength] = [start, 0];
    let count = 0;
    for (const unit of units) {
      const next = matchAt(unit, text, at);
      if (next < 0) break;
      [at, count] = [next, count + 1];
      if (typeof unit === 'string') [prefixEnd, prefixLength] = [at, count];
    }
    if (count === units.length) return at;
    if (prefixLength < MIN_CUT_LENGTH) return start;
    const cut = [prefixEnd, at].find((end) => matchAt(ELLIPSIS, text, end) >= 0);
    if (cut !== undefined) return cut;
    const prefix = text.slice(start, prefixEnd);
    const isTelling = prefixLength >= MIN_PREFIX_LENGTH && /.[\dA-Z]/.test(prefix);
    return isTelling && !this.#isPublic(prefix) ? prefixEnd : start;
  }
}

/** Returns the offset after the match, or -1. */
function matchAt(unit: Unit, text: string, at: number): number {
  if (typeof unit === 'string') return text[at]?.toLowerCase() === unit ? at + 1 : -1;
  unit.lastIndex = at;
  return unit.test(text) ? unit.lastIndex : -1;
}

const patterns = new Map<string, RegExp>();

function toUnits(secret: string): Unit[] {
  return (secret.match(/\s+|\\+|[^]/gu) ?? []).map((character) => {
    if (PLAIN.test(character)) return character.toLowerCase();
    if (!patterns.has(character)) patterns.set(character, new RegExp(toPattern(character), 'iy'));
    return patterns.get(character)!;
  });
}

/** Matches a character as URLs, JSON, XML, Markdown, Mermaid, CSV and SQL write it. */
function toPattern(character: string): string {
  if (/\s/.test(character)) return ESCAPED_SPACE;
  if (character.startsWith('\\')) return String.raw`(?:\\|%(?:25)*5c){1,64}`;
  const codes = character.split('').map((one) => toHex(one.charCodeAt(0), 4));
  const literal = codes.map((code) => `\\u${code}`).join('');
  return `(?:${[
    [...encode(character)].map((byte) => `%(?:25)*${toHex(byte, 2)}`).join(''),
    codes.map((code) => String.raw`\\{1,8}u${code}`).join(''),
    ...(/[&<>"'#;%]/.test(character) ? [ENTITY] : []),
    /["']/.test(character)
      ? String.raw`(?:\\{0,15}${literal}){1,4}`
      : String.raw`\\{0,8}${literal}`,
  ].join('|')})`;
}

function encode(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

function toHex(code: number, digits: number): string {
  return code.toString(16).padStart(digits, '0');
}

/** Returns a secret as its bytes are printed, and as it appears at each position of a text in base64. */
export function listEncodedForms(secret: string): string[] {
  const bytes = [...encode(secret)];
  const binary = bytes.map((byte) => String.fromCharCode(byte)).join('');
  // The first and last characters also depend on the bytes around the secret.
  const base64 = [0, 1, 2].map((shift) =>
    btoa(' '.repeat(shift) + binary).slice(
      Math.ceil((shift * 4) / 3),
      Math.floor(((shift + bytes.length) * 4) / 3),
    ),
  );
  const base64Url = base64.map((text) => text.replaceAll('+', '-').replaceAll('/', '_'));
  const hex = bytes.map((byte) => toHex(byte, 2));
  // This is how `console.log` and `JSON.stringify` show a Buffer or a Uint8Array.
  const lists =
    bytes.length < MIN_ENCODED_LENGTH ? [] : [hex.join(' '), bytes.join(','), bytes.join(', ')];
  // Digits alone could be a number in JSON.
  return [...base64, ...base64Url, hex.join(''), ...lists].filter(
    (form) => form.length >= MIN_ENCODED_LENGTH && !/^\d{1,19}$/.test(form),
  );
}
