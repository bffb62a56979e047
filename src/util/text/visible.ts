/** Control characters (C0, DEL, C1), line separators, and those that turn the direction of writing. */
const INVISIBLE = /[\u0000-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g;

/**
 * Text of anybody as part of one line: what would move a cursor, break the line or turn its direction is spelled out, as
 * JSON does. Letters of any language and ordinary punctuation stay as they are.
 */
export function visible(text: string): string {
  return text.replace(INVISIBLE, spelledOut);
}

const SHORT: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** `\n`, `\u001b`: as JSON writes it, so that JSON in which it is replaced stays the same JSON. */
export function spelledOut(character: string): string {
  return SHORT[character] ?? `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
