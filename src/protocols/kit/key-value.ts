import { toAppendBase } from '../../checker/index.ts';

/** Returns the value of a key after an operation, or null if a compare-and-set did not match. */
export function applyOperation(
  f: string,
  current: unknown,
  value: unknown,
): { readonly value: unknown } | null {
  switch (f) {
    case 'write':
      return { value };
    case 'append':
      return { value: toAppendBase(current) + (typeof value === 'string' ? value : '') };
    case 'delete':
      return { value: null };
    case 'add':
      return { value: toCount(current) + (value as number) };
    case 'cas': {
      const [from, to] = value as readonly [unknown, unknown];
      return sameValue(current, from) ? { value: to } : null;
    }
    default:
      throw new Error(`the key-value store has no operation ${f}`);
  }
}

function sameValue(a: unknown, b: unknown): boolean {
  const left = a ?? null;
  const right = b ?? null;
  if (left === right) return true;
  if (typeof left !== 'object' || typeof right !== 'object') return false;
  return JSON.stringify(left) === JSON.stringify(right);
}

/**
 * Converts a value like the `kv` model: a numeric string is parsed, and any other non-number is 0.
 */
function toCount(current: unknown): number {
  if (typeof current === 'number') return current;
  return typeof current === 'string' && /^-?\d+(?:\.\d+)?$/.test(current) ? Number(current) : 0;
}

const KEY_NAMES = 'xyzabcdefghijklmnopqrstuvw';

/** Returns the name of the key with this index: x, y, z, a, b, ..., then k26, k27, ... */
export function keyName(index: number): string {
  return KEY_NAMES[index] ?? `k${index}`;
}
