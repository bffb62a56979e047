import { NOT_INTEGER, SYNTAX } from '../errors.ts';
import { globExpression } from '../glob.ts';
import { integerOf } from '../integers.ts';
import { error } from '../reply.ts';
import type { ErrorReply, Reply } from '../reply.ts';

/** Redis stores collections up to this size in a packed encoding and returns them in one scan. */
const PACKED = 128;

interface ScanOptions {
  readonly fits: (name: string) => boolean;
  readonly count: number;
  /** Type name to filter by, or null for any type. */
  readonly type: string | null;
}

/**
 * Runs one step of SCAN, HSCAN, SSCAN or ZSCAN and returns `[next cursor, results]`. Names are
 * ordered by hash and the cursor is a hash value, so a name that exists for the whole scan is
 * always returned, even if other names are added or removed.
 */
export function scan(
  [cursor, ...words]: readonly string[],
  names: readonly string[],
  told: (name: string) => readonly string[],
  typeOf: ((name: string) => string) | null = null,
): Reply {
  const from = integerOf(cursor!);
  if (from === null || from < 0n) return error('ERR invalid cursor');
  const options = optionsOf(words, typeOf !== null);
  if ('error' in options) return options;
  const { fits, count, type } = options;
  const isPacked = typeOf === null && names.length <= PACKED;
  const ahead = isPacked
    ? names.map((name) => [name, 0] as const)
    : names
        .map((name) => [name, placeOf(name)] as const)
        .filter(([, place]) => place >= from)
        .sort(([, a], [, b]) => a - b);
  const end = isPacked ? undefined : ahead[count]?.[1];
  const found = ahead
    .filter(([name, place]) => (end === undefined || place < end) && fits(name))
    .filter(([name]) => type === null || typeOf?.(name) === type)
    .flatMap(([name]) => told(name));
  return [String(end ?? 0), found];
}

/** Returns the FNV-1a hash plus 1, because cursor 0 marks the start and the end of a scan. */
function placeOf(name: string): number {
  let hash = 0x811c9dc5 | 0;
  for (let at = 0; at < name.length; at += 1)
    hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193);
  return (hash >>> 0) + 1;
}

function optionsOf(words: readonly string[], knowsTypes: boolean): ScanOptions | ErrorReply {
  let options: ScanOptions = { fits: () => true, count: 10, type: null };
  for (let at = 0; at < words.length; at += 2) {
    const value = words[at + 1];
    const option = words[at]!.toUpperCase();
    if (value === undefined) return SYNTAX;
    if (option === 'MATCH') {
      const expression = globExpression(value);
      options = { ...options, fits: (name) => expression.test(name) };
    } else if (option === 'COUNT') {
      const count = integerOf(value);
      if (count === null) return NOT_INTEGER;
      if (count < 1n) return SYNTAX;
      options = { ...options, count: Number(count) };
    } else if (option === 'TYPE' && knowsTypes) options = { ...options, type: value.toLowerCase() };
    else return SYNTAX;
  }
  return options;
}
