/**
 * Escapes only the syntax characters of a regular expression. Prefer `RegExp.escape`, except for a
 * pattern that users read, and for code in the report page, because Chrome 110 lacks it.
 */
export function escapePattern(text: string): string {
  return text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
}
