import { visible } from '../util/text/visible.ts';
import { SHORT_HASH_DIGITS } from './text/format.ts';

/** The line that repeats a run; `scenario`: the word or path by which a command finds it. */
export function reproduceWords(
  scenario: string,
  seed: string,
  without: readonly string[],
  hash: string,
): string {
  const words = [scenario, '--seed', seed];
  if (without.length > 0) words.push('--without', ...without);
  words.push('--expect', hash.slice(0, SHORT_HASH_DIGITS));
  return `npx splitbrain replay ${words.map(shellWord).join(' ')}`;
}

/** A text as one word of a shell; what is not visible is spelled out, as bash, zsh and POSIX 2024 read it. */
export function shellWord(text: string): string {
  if (visible(text) !== text)
    return `$'${text
      .replace(/[\\']/g, '\\$&')
      .replace(/[^ -~]/gu, (character) =>
        [...new TextEncoder().encode(character)]
          .map((byte) => `\\${byte.toString(8).padStart(3, '0')}`)
          .join(''),
      )}'`;
  return /^[\w./:@%+=,-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
