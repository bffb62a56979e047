import { NOT_INTEGER } from '../errors.ts';
import { parseInteger } from '../integers.ts';
import type { KeyAccess } from '../key-access.ts';
import { error } from '../reply.ts';
import type { ErrorReply } from '../reply.ts';

/** Redis' limit on the size of a negative count. */
const MAX_SAMPLE_COUNT = 1n << 62n;

/** Samples `count` distinct items, or `-count` items with replacement if the count is negative. */
export function sample<T>(
  items: readonly T[],
  text: string,
  { randomInt: below }: KeyAccess,
): readonly T[] | ErrorReply {
  const count = parseInteger(text);
  if (count === null) return NOT_INTEGER;
  if (count < -MAX_SAMPLE_COUNT) return error('ERR value is out of range');
  if (count < 0n)
    return Array.from(
      { length: items.length === 0 ? 0 : -Number(count) },
      () => items[below(items.length)]!,
    );
  return sampleDistinct(items, Number(count), below);
}

export function sampleDistinct<T>(
  items: readonly T[],
  count: number,
  below: KeyAccess['randomInt'],
): readonly T[] {
  if (count >= items.length) return items;
  const left = [...items];
  return Array.from({ length: count }, () => left.splice(below(left.length), 1)[0]!);
}
