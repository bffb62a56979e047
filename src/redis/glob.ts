/**
 * Tests a text against a Redis glob pattern: `*`, `?`, `[a-c]`, `[^a]`, and `\` to escape a
 * character.
 */
export function globs(pattern: string, text: string): boolean {
  return globExpression(pattern).test(text);
}

export function globExpression(pattern: string): RegExp {
  return new RegExp(`^${expressionOf(pattern)}$`, 's');
}

function expressionOf(pattern: string): string {
  return pattern.replace(
    /\*+|\?|\\([\s\S])|\[(\^?)((?:\\[\s\S]|[^\]\\])*)(?:\]|$)|[\s\S]/g,
    (part, escaped?: string, negated?: string, set?: string) => {
      if (part.startsWith('*')) return '.*';
      if (part === '?') return '.';
      if (escaped !== undefined) return quoted(escaped);
      if (set === undefined) return quoted(part);
      if (set === '') return negated === '^' ? '.' : '(?!)';
      return `[${negated ?? ''}${set.replace(/\\([\s\S])|[\][^\\]/g, (char, own?: string) => quoted(own ?? char))}]`;
    },
  );
}

function quoted(char: string): string {
  return char.replace(/[\\^$.*+?()[\]{}|/-]/, String.raw`\$&`);
}
