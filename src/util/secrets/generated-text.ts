// Recognizes the output of a key, token or ID generator by its form alone.

const MIN_GENERATED_LENGTH = 12;
const MIN_COLUMN_SIZE = 5;
const NOT_A_PLAIN_WORD = /[A-Z]{2}|\d|^[a-z]{16,}$/;
/** A time in milliseconds has 13 digits. */
const LONG_NUMBER = /^(?:\d{15,}|\d{4}(?:-\d{4}){3,})$/;
export const UUID: RegExp = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i;
/** Separates the values in any data format. `=` does, unless it is the padding of base64. */
const WORD = /[^\s,;:@"'`<>()[\]{}\\|=]{12,}(?:=+(?![\w+/-]))?/g;
/** `Http2ServerRequest` */
const IDENTIFIER = /^[A-Za-z][a-z]{1,11}(?:[A-Z][a-z]{1,11})*V?\d{1,4}(?:[A-Z][a-z]{1,11})*$/;
/** `SCRAM-SHA-256`, `ORDERS_V2` and `INV-2024-0017` */
const NUMBERED_NAME = /^(?:[A-Z]{1,12}[_-])+V?\d{1,9}(?:[_-]\d{1,9})?$/;
const LICENCE_KEY = /^(?=.*[A-Z])(?:[A-Z\d]{4}(?:-[A-Z\d]{4}){3,}|[A-Z\d]{5}(?:-[A-Z\d]{5}){3,})$/;
const NOT_IN_WORDS = /[^aeiouy]{5}|q[^u]|[jvz][^aeiouyz]|[^aeioun]x/i;
const PATH = /^(?:[.~]*\/|[A-Za-z][a-z_.-]{2,}\/)/;

export function listGenerated(text: string): string[] {
  const words: string[] = [];
  for (const { 0: match, index } of text.matchAll(WORD)) {
    const isEscaped = text[index - 1] === '\\' && 'nrt'.includes(match[0]!);
    const word = isEscaped ? match.slice(1) : match;
    // The rest of a path stays readable.
    const isPath = PATH.test(word) && !isKeyWithSlashes(word);
    if (!isPath && !isGenerated(word)) continue;
    if (!isPath) words.push(word);
    // A program may use one part of a host name, of a query string or of a JWT.
    const parts = word.split(isPath ? /[/.&?#]/ : /[.&?#]/);
    if (parts.length > 1) for (const part of parts.filter(hasGeneratedRun)) words.push(part);
  }
  return words;
}

/**
 * Like `listGenerated`, with long numbers. If most values of one length look generated, they are
 * probably one column, so this also lists the others that are not plain words.
 */
export function listGeneratedData(text: string): string[] {
  const generated = new Set(listGenerated(text));
  const byLength = Map.groupBy(new Set(text.match(WORD)), ({ length }) => length);
  for (const words of byLength.values()) {
    const count = words.filter((word) => generated.has(word)).length;
    const isColumn = count >= MIN_COLUMN_SIZE && count * 2 > words.length;
    for (const word of words)
      if ((isColumn && NOT_A_PLAIN_WORD.test(word)) || LONG_NUMBER.test(word)) generated.add(word);
  }
  return [...generated];
}

/** A key in base64 may start like a path. */
function isKeyWithSlashes(word: string): boolean {
  if (!/^(?=.*[A-Z])[A-Za-z\d+/]+=*$/.test(word)) return false;
  if (/^\/(?![A-Z]?[a-z]+\/)|[+=]/.test(word)) return true;
  return !word.startsWith('/') && word.length % 4 === 0 && isBase64(word) && hasShortPieces(word);
}

function isGenerated(word: string): boolean {
  if (word.length < MIN_GENERATED_LENGTH) return false;
  if (LICENCE_KEY.test(word) || isBase64(word)) return true;
  return hasGeneratedRun(word) || (isCode(word) && !NUMBERED_NAME.test(word)) || isPassword(word);
}

function hasGeneratedRun(word: string): boolean {
  return UUID.test(word) || (word.match(/[a-z\d]{16,}/gi) ?? []).some(isGeneratedRun);
}

function isGeneratedRun(run: string): boolean {
  if (!/[a-z]/i.test(run)) return false;
  if (/\d/.test(run)) return !IDENTIFIER.test(run);
  if (/^(?:[a-z]+|[A-Z]+)$/.test(run)) return isRandomLetters(run);
  return hasShortPieces(run);
}

/** Joined words, such as `postgresqlreplica`, have many vowels and few odd pairs of letters. */
function isRandomLetters(run: string): boolean {
  const oddCount = run.split(NOT_IN_WORDS).length - 1;
  const hasFewVowels = run.replaceAll(/[^aeiou]/gi, '').length * 4 <= run.length;
  return /[^aeiouy]{6}|^[a-f]+$/i.test(run) || oddCount >= (hasFewVowels ? 1 : 2);
}

/** Whether a text has capitals and digits, and only the symbols of base64 and its variants. */
export function isCode(text: string): boolean {
  return /^[\w+/=-]+$/.test(text) && /[A-Z]{2}/.test(text) && /\d/.test(text);
}

/** The symbols of base64 can split a key into runs that are too short to tell. */
function isBase64(word: string): boolean {
  if (!/^(?=.*[a-z])(?=.*[A-Z])[\w+/-]{16,}=*$/.test(word)) return false;
  const letters = word.replaceAll(/[-_+/=]/g, '');
  if (/[a-z][A-Z]/.test(word) && isUnpronounceable(word)) return true;
  if (word.length < 20) return false;
  // A name in camel case rarely has two acronyms.
  const capitalRuns = letters.match(/[A-Z]{2,}/g) ?? [];
  return (
    word.endsWith('==') ||
    capitalRuns.length >= 2 ||
    (/[a-z][A-Z]/.test(word) && hasShortPieces(letters))
  );
}

/** Whether most of the letters are in pieces that are not words. */
function isUnpronounceable(word: string): boolean {
  const readable = (word.match(/[A-Z]?[a-z]{2,}|[A-Z]{3,}(?![a-z])/g) ?? []).filter(
    (piece) => /[aeiouy]/i.test(piece) && !NOT_IN_WORDS.test(piece),
  );
  return readable.join('').length * 2 < word.replaceAll(/[-_]/g, '').length;
}

/** A password manager mixes all kinds of characters. */
function isPassword(word: string): boolean {
  const kinds = [/[a-z]/, /[A-Z]/, /\d/, /[!#$%&*^~?+]/];
  return kinds.every((kind) => kind.test(word)) && hasShortPieces(word);
}

/** The words of a name in camel case have more than three letters on average. */
function hasShortPieces(text: string): boolean {
  return text.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+|[^A-Za-z\d]/g)!.length * 3 > text.length;
}
