import { createHash } from 'node:crypto';

/**
 * Aliases for recorded runs. Each is a file in the runs directory that contains the path of a run.
 */
export const POINTERS = ['last', 'last-failed'] as const;

/**
 * Longer names are shortened, so that a seed, an extension and a temporary suffix still fit in the
 * 255-byte file name limit.
 */
const MAX_NAME_LENGTH = 100;
const DIGEST_DIGITS = 12;

/**
 * Names that a directory cannot have: the two pointer files, and the reserved device names of
 * Windows.
 */
const RESERVED_NAMES = /^(last|last-failed|con|prn|aux|nul|com\d|lpt\d)$/;

/**
 * Returns the file name for a scenario. A reserved or overlong name is changed to one that no
 * scenario can have.
 */
export function toSafeFileName(name: string): string {
  if (RESERVED_NAMES.test(name)) return `${name}_`;
  if (name.length <= MAX_NAME_LENGTH) return name;
  const digest = createHash('sha256').update(name).digest('hex').slice(0, DIGEST_DIGITS);
  return `${name.slice(0, MAX_NAME_LENGTH - DIGEST_DIGITS - 1)}_${digest}`;
}
