import { relative } from 'node:path';

import { shellWord } from '../report/reproduce-words.ts';

/** The line for a shell that runs a file's tests of one name again: `npx jest -t 'one holder' lock.test.ts`. */
export function testLine(words: readonly string[], name: string, file = ''): string {
  // Runners read a pattern, in which some signs of a name would mean something else.
  const pattern = name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const path = file === '' ? [] : [relative(process.cwd(), file)];
  return [...words, pattern, ...path].map(shellWord).join(' ');
}
