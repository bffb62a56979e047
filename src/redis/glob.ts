/**
 * Tests a text against a Redis glob pattern: `*`, `?`, `[a-c]`, `[^a]`, and `\` to escape a
 * character.
 */
export function matchesGlob(pattern: string, text: string): boolean {
  return compileGlob(pattern).test(text);
}

export function compileGlob(pattern: string): RegExp {
  return new RegExp(`^${toRegExpSource(pattern)}$`, 's');
}

function toRegExpSource(pattern: string): string {
  return pattern.replace(
    /\*+|\?|\\([\s\S])|\[(\^?)((?:\\[\s\S]|[^\]\\])*)(?:\]|$)|[\s\S]/g,
    (part, escaped?: string, negated?: string, set?: string) => {
      if (part.startsWith('*')) return '.*';
      if (part === '?') return '.';
      if (escaped !== undefined) return escapeChar(escaped);
      if (set === undefined) return escapeChar(part);
      if (set === '') return negated === '^' ? '.' : '(?!)';
      return `[${negated ?? ''}${set.replace(/\\([\s\S])|[\][^\\]/g, (char, literal?: string) => escapeChar(literal ?? char))}]`;
    },
  );
}

function escapeChar(char: string): string {
  return char.replace(/[\\^$.*+?()[\]{}|/-]/, String.raw`\$&`);
}
