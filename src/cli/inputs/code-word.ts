import { existsSync } from 'node:fs';

import { CODE_WORD } from '../../search/pool/loaded-modules.ts';
import { POINTERS } from '../../report/path-word.ts';

export { CODE_WORD };

/** The file of code that a word of the command line means; null: none. */
export function codeFile(word: string): string | null {
  const file = CODE_WORD.exec(word)?.[1];
  return file !== undefined && existsSync(file) ? file : null;
}

/** Whether a word may lead to people's own code: a file of it, or a run that was made with it. */
export function mayMeanCode(word: string): boolean {
  return POINTERS.some((name) => name === word) || existsSync(word) || codeFile(word) !== null;
}
