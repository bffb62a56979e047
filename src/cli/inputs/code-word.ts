import { existsSync } from 'node:fs';

import { CODE_WORD } from '../../search/pool/loaded-modules.ts';
import { POINTERS } from '../../report/path-word.ts';

export { CODE_WORD };

/** Returns the existing source file that an argument names, or null. */
export function codeFile(word: string): string | null {
  const file = CODE_WORD.exec(word)?.[1];
  return file !== undefined && existsSync(file) ? file : null;
}

/** Returns true if an argument may need user code: it names a file, a folder or a recorded run. */
export function mayMeanCode(word: string): boolean {
  return POINTERS.some((name) => name === word) || existsSync(word) || codeFile(word) !== null;
}
