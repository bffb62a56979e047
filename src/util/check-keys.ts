// Overview: Small helpers that depend on no other part of splitbrain. This file validates option
// objects, nearest.ts suggests corrections for misspelled names, and package-paths.ts locates the
// package's files. text/ has the code that decodes, escapes and aligns text.

import { suggest } from './nearest.ts';

/** Lists every key of an options type, so that the compiler notices when the two diverge. */
export type KeySet<Options> = Readonly<Record<keyof Options, true>>;

/**
 * Rejects an options object with a key that would otherwise be ignored.
 * @param where The call as the user wrote it: `simTest()`.
 * @param advice What to do instead, for keys that another function accepts.
 * @throws TypeError
 */
export function checkKeys(
  where: string,
  options: unknown,
  known: object,
  advice: Readonly<Record<string, string>> = {},
): void {
  if (typeof options !== 'object' || options === null || Array.isArray(options))
    throw new TypeError(`${where}: expected an object of options, got ${describeValue(options)}`);
  for (const [key, value] of Object.entries(options)) {
    if (value === undefined || Object.hasOwn(known, key)) continue;
    const fix = Object.hasOwn(advice, key) ? advice[key]! : suggest(key, Object.keys(known));
    throw new TypeError(`${where}: unknown option ${JSON.stringify(key)}: ${fix}`);
  }
}

export function describeValue(value: unknown): string {
  if (typeof value === 'function') return 'a function';
  if (typeof value === 'number' || typeof value === 'bigint') return String(value);
  return value === undefined ? 'undefined' : JSON.stringify(value);
}
