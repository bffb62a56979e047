/** The named character literals of EDN, such as `\newline`. */
const NAMED = new Map([
  ['newline', '\n'],
  ['space', ' '],
  ['tab', '\t'],
  ['return', '\r'],
  ['formfeed', '\f'],
  ['backspace', '\b'],
]);
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  f: '\f',
  b: '\b',
  '"': '"',
  '\\': '\\',
  '/': '/',
};

/**
 * Decodes a character literal such as `\a`, `\newline`, `\u00e9` or `\o101`, given without its
 * backslash. Returns undefined if it is invalid.
 */
export function decodeCharacter(token: string): string | undefined {
  const code = /^u([0-9a-fA-F]{4})$/.exec(token)?.[1];
  if (code !== undefined) return String.fromCharCode(parseInt(code, 16));
  const octal = /^o([0-3]?[0-7]{1,2})$/.exec(token)?.[1];
  if (octal !== undefined) return String.fromCharCode(parseInt(octal, 8));
  return NAMED.get(token) ?? (Array.from(token).length === 1 ? token : undefined);
}

/** Decodes the contents of a string literal. Returns undefined if it has an unknown escape. */
export function decodeString(literal: string): string | undefined {
  if (!literal.includes('\\')) return literal;
  const unknown: string[] = [];
  const text = literal.replace(
    /\\(?:u([0-9a-fA-F]{4})|([0-3]?[0-7]{1,2})|([^]))/g,
    (_, hex: string | undefined, octal: string | undefined, c: string | undefined) => {
      if (hex !== undefined) return String.fromCharCode(parseInt(hex, 16));
      if (octal !== undefined) return String.fromCharCode(parseInt(octal, 8));
      const escaped = ESCAPES[c!];
      if (escaped === undefined) unknown.push(c!);
      return escaped ?? '';
    },
  );
  return unknown.length > 0 ? undefined : text;
}
