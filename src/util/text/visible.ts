/**
 * Matches control characters (C0, DEL, C1), line separators and bidirectional formatting
 * characters.
 */
const INVISIBLE = /[\u0000-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g;

/**
 * Makes untrusted text safe to print within one line, by escaping the characters that move the
 * cursor, break the line or change the text direction. All printable characters are unchanged.
 */
export function visible(text: string): string {
  return text.replace(INVISIBLE, escapeCharacter);
}

const SHORT: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/**
 * Returns the JSON escape of a character, such as `\n` or `\u001b`, so that escaping valid JSON
 * keeps its meaning.
 */
export function escapeCharacter(character: string): string {
  return SHORT[character] ?? `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
