import type { LaneValue } from '../../protocols/index.ts';

export type Fields = Readonly<Record<string, LaneValue>>;

/**
 * A change of a node's fields: new values, new list tails and removed fields. A node that is down
 * keeps its last fields.
 */
export interface FieldsDelta {
  readonly set?: Fields;
  /** For each changed list, the length of the unchanged prefix followed by the new items. */
  readonly tail?: Readonly<Record<string, readonly [keep: number, ...items: LaneValue[]]>>;
  readonly gone?: readonly string[];
}

/** Returns null if the fields are equal. */
export function diffFields(before: Fields, after: Fields): FieldsDelta | null {
  // This runs after every event, so it allocates only what has changed.
  let set: Record<string, LaneValue> | undefined;
  let tail: Record<string, readonly [number, ...LaneValue[]]> | undefined;
  let gone: string[] | undefined;
  for (const name in after) {
    const old = before[name];
    const now = after[name]!;
    if (old === now) continue;
    if (Array.isArray(old) && Array.isArray(now)) {
      const [a, b] = [old as readonly LaneValue[], now as readonly LaneValue[]];
      const keep = commonLength(a, b);
      if (keep !== a.length || keep !== b.length) (tail ??= {})[name] = [keep, ...b.slice(keep)];
    } else if (!sameValue(old, now)) (set ??= {})[name] = now;
  }
  for (const name in before) if (!(name in after)) (gone ??= []).push(name);
  if (tail === undefined && gone === undefined) return set === undefined ? null : { set };
  return { ...(set && { set }), ...(tail && { tail }), ...(gone && { gone }) };
}

function commonLength(a: readonly LaneValue[], b: readonly LaneValue[]): number {
  const shorter = Math.min(a.length, b.length);
  let length = 0;
  while (length < shorter && sameValue(a[length], b[length]!)) length += 1;
  return length;
}

/** Compares values deeply, ignoring the order of object keys. */
function sameValue(a: LaneValue | undefined, b: LaneValue): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  const [before, after] = [a as Fields, b as Fields];
  const names = Object.keys(before);
  return (
    names.length === Object.keys(after).length &&
    names.every((name) => name in after && sameValue(before[name], after[name]!))
  );
}
