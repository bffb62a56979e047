// Finds secrets in text that may have been encoded, escaped several times, or cut off.

/** The fewest characters of a secret that are recognized in front of an ellipsis. */
const MIN_CUT_LENGTH = 4;
/** The same without an ellipsis. */
const MIN_PREFIX_LENGTH = 12;
/** The same without a letter, because a short run of numbers could be any data. */
const MIN_NUMERIC_PREFIX_LENGTH = 48;
/** With more different starts than this, a regular expression no longer finds them faster. */
const MAX_STARTS = 300;
const MIN_ENCODED_LENGTH = 8;
/** The text may have been cut in the middle of an escape. */
const ELLIPSIS = /(?:(?:%\w{0,2}){1,4}|\\+\w{0,4})?[^\w\s]{0,3}(?:\.\.\.|…)/y;
const PLAIN = /[A-Za-z\d]/;
/** The characters with which a text may write another one. */
const ESCAPE_START = /[%\\&#+\s]/;
const ESCAPED_SPACE = String.raw`(?:\s|\\+[nrt]|%(?:25)*(?:20|0[9ad])|\+){1,200}`;
const ENTITY = String.raw`&(?:amp;)*(?:[a-z]{2,4}|#\d+);|#\d+;`;

/** The offsets of a secret in a text. */
export type Span = readonly [start: number, end: number];

/** A node of a trie. Its children are created when a text first reaches it. */
interface Branch {
  /** The forms that have not been passed on to a child, without the characters before this node. */
  readonly rests: string[];
  readonly plain: Map<string, Branch>;
  readonly symbols: Map<string, Branch>;
  isEnd: boolean;
}

/** How far a text has matched. The prefix ends at the last letter or digit. */
interface Progress {
  readonly branch: Branch;
  readonly at: number;
  readonly count: number;
  readonly prefixEnd: number;
  readonly prefixLength: number;
}

/** The time of a search depends on the text, and not on the number of secrets. */
export class SecretMatcher {
  readonly #root = createBranch();
  readonly #starts = new Set<string>();
  #anyStart: RegExp | null = null;
  readonly #isPublic: (text: string) => boolean;

  /** @param isPublic Whether a text is a known name, or a part of one. */
  constructor(isPublic: (text: string) => boolean) {
    this.#isPublic = isPublic;
  }

  add(secret: string): void {
    const form = secret
      .replaceAll(/\s+/g, ' ')
      .replaceAll(/\\+/g, '\\')
      .replaceAll(/[A-Z]+/g, (letters) => letters.toLowerCase());
    this.#root.rests.push(form);
    if (this.#starts.size > MAX_STARTS) return;
    const start = Array.from(form.slice(0, 2 * MIN_CUT_LENGTH)).slice(0, MIN_CUT_LENGTH);
    this.#starts.add(start.map((one) => (PLAIN.test(one) ? one : getPattern(one).source)).join(''));
    this.#anyStart = null;
  }

  /** Lists the places of the secrets in order. Overlapping secrets are one place. */
  find(text: string): Span[] {
    const spans: Span[] = [];
    for (let at = this.#findStart(text, 0); at >= 0; at = this.#findStart(text, at + 1)) {
      const end = this.#findEnd(text, at, false);
      if (end === at) continue;
      const last = spans.at(-1);
      if (last === undefined || last[1] < at) spans.push([at, end]);
      else spans[spans.length - 1] = [last[0], Math.max(last[1], end)];
    }
    return spans;
  }

  /** Returns the end of the whole secret at `start`, even of a public one, or else `start`. */
  findWhole(text: string, start: number): number {
    return this.#findEnd(text, start, true);
  }

  #findStart(text: string, from: number): number {
    if (this.#starts.size > MAX_STARTS) return from < text.length ? from : -1;
    this.#anyStart ??= new RegExp([...this.#starts].join('|') || '(?!)', 'gi');
    this.#anyStart.lastIndex = from;
    return this.#anyStart.exec(text)?.index ?? -1;
  }

  /** Returns the end of a secret or of a telling prefix of one, or `start` if there is neither. */
  #findEnd(text: string, start: number, isLabelled: boolean): number {
    let end = start;
    const open: Progress[] = [
      { branch: this.#root, at: start, count: 0, prefixEnd: start, prefixLength: 0 },
    ];
    for (let progress = open.pop(); progress !== undefined; progress = open.pop()) {
      const { length } = open;
      advance(progress, text, open);
      const cut = isLabelled || open.length > length ? start : findCut(progress, text, start);
      const found = progress.branch.isEnd ? progress.at : cut;
      if (found > end && (isLabelled || !this.#isPublic(text.slice(start, found)))) end = found;
    }
    return end;
  }
}

function createBranch(): Branch {
  return { rests: [], plain: new Map(), symbols: new Map(), isEnd: false };
}

function expand(branch: Branch): void {
  for (const rest of branch.rests.splice(0)) {
    const [first] = rest;
    if (first === undefined) branch.isEnd = true;
    else {
      const children = PLAIN.test(first) ? branch.plain : branch.symbols;
      if (!children.has(first)) children.set(first, createBranch());
      children.get(first)!.rests.push(rest.slice(first.length));
    }
  }
}

/** Adds each way in which the text continues a secret by one character to `open`. */
function advance(progress: Progress, text: string, open: Progress[]): void {
  const { branch, at, prefixEnd, prefixLength } = progress;
  if (branch.rests.length > 0) expand(branch);
  const count = progress.count + 1;
  const next = text[at] ?? '';
  const plain = branch.plain.get(next.toLowerCase());
  if (plain !== undefined)
    open.push({ branch: plain, at: at + 1, count, prefixEnd: at + 1, prefixLength: count });
  if (plain !== undefined || branch.symbols.size === 0 || PLAIN.test(next)) return;
  const mayDiffer = next > '~' || ESCAPE_START.test(next);
  for (const [symbol, child] of branch.symbols) {
    const end = mayDiffer || symbol === next ? matchAt(getPattern(symbol), text, at) : -1;
    if (end >= 0) open.push({ branch: child, at: end, count, prefixEnd, prefixLength });
  }
}

/** A prefix ends in a letter or digit, because a quote may belong to the surrounding text. */
function findCut({ at, prefixEnd, prefixLength }: Progress, text: string, start: number): number {
  if (prefixLength < MIN_CUT_LENGTH) return start;
  const cut = [prefixEnd, at].find((end) => matchAt(ELLIPSIS, text, end) >= 0);
  if (cut !== undefined) return cut;
  if (prefixLength < MIN_PREFIX_LENGTH) return start;
  const prefix = text.slice(start, prefixEnd);
  const isLong = /[a-z]/i.test(prefix) || prefixLength >= MIN_NUMERIC_PREFIX_LENGTH;
  return isLong && /.[\dA-Z]/.test(prefix) ? prefixEnd : start;
}

/** Returns the offset after the match, or -1. */
function matchAt(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at;
  return pattern.test(text) ? pattern.lastIndex : -1;
}

const patterns = new Map<string, RegExp>();

function getPattern(symbol: string): RegExp {
  if (!patterns.has(symbol)) patterns.set(symbol, new RegExp(toPattern(symbol), 'iy'));
  return patterns.get(symbol)!;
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

/** Returns the bytes that a secret stands for, if it can be read as hexadecimal or base64. */
export function listDecodings(secret: string): Uint8Array[] {
  const hex = /^(?:0x)?((?:[\da-f]{2})+)$/i.exec(secret)?.[1];
  const base64 = /^([\w+/-]+)={0,2}$/.exec(secret)?.[1]?.replaceAll('-', '+').replaceAll('_', '/');
  if (base64 === undefined || base64.length < MIN_ENCODED_LENGTH) return [];
  return [
    ...(hex === undefined
      ? []
      : [Uint8Array.from(hex.match(/../g)!, (pair) => Number.parseInt(pair, 16))]),
    ...(base64.length % 4 === 1
      ? []
      : [Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))]),
  ];
}

/** Returns a secret as its bytes are printed, and as it appears at each position of a text in base64. */
export function listEncodedForms(secret: string | Uint8Array): string[] {
  const bytes = [...(typeof secret === 'string' ? encode(secret) : secret)];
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
