import { createHash } from 'node:crypto';

/** Words for a recorded run: files of these names beside the runs' folders name one of them. */
export const POINTERS = ['last', 'last-failed'] as const;

/** Longer names are cut for paths: with a seed, an ending and a temporary suffix behind them, file systems take 255 bytes. */
const LONGEST = 100;
const DIGEST_DIGITS = 12;

/**
 * Words that a folder cannot be called: the two files that stand beside the runs' folders, and the devices that Windows
 * sees in every folder.
 */
const TAKEN = /^(last|last-failed|con|prn|aux|nul|com\d|lpt\d)$/;

/** What a scenario's files and folders are called: its name, or, where that would not do, one that no scenario has. */
export function pathWord(name: string): string {
  if (TAKEN.test(name)) return `${name}_`;
  if (name.length <= LONGEST) return name;
  const digest = createHash('sha256').update(name).digest('hex').slice(0, DIGEST_DIGITS);
  return `${name.slice(0, LONGEST - DIGEST_DIGITS - 1)}_${digest}`;
}
