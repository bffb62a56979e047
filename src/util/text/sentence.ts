/** Begins with a capital letter, unless one of `names` begins it: names are written as they are. */
export function asSentence(text: string, names: readonly string[]): string {
  const [first = ''] = /^\S+/.exec(text) ?? [];
  return names.includes(first.replace(/'s$/, ''))
    ? text
    : text.charAt(0).toUpperCase() + text.slice(1);
}
