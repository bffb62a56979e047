/** What an operation makes of the value that its key has: the new one, or `null` for a compare-and-set that found another. */
export function changeOf(
  f: string,
  held: unknown,
  value: unknown,
): { readonly value: unknown } | null {
  switch (f) {
    case 'write':
      return { value };
    case 'append':
      return { value: asText(held) + asText(value) };
    case 'delete':
      return { value: null };
    case 'add':
      return { value: toCount(held) + (value as number) };
    case 'cas': {
      const [from, to] = value as readonly [unknown, unknown];
      return sameValue(held, from) ? { value: to } : null;
    }
    default:
      throw new Error(`a store of keys and values knows no operation ${f}`);
  }
}

/** Appending to anything but a string starts a new one, as in the `kv` model of the checker. */
function asText(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

function sameValue(a: unknown, b: unknown): boolean {
  const left = a ?? null;
  const right = b ?? null;
  if (left === right) return true;
  if (typeof left !== 'object' || typeof right !== 'object') return false;
  return JSON.stringify(left) === JSON.stringify(right);
}

/** As the `kv` model counts: text that spells a number is that number, and any other value is 0. */
function toCount(held: unknown): number {
  if (typeof held === 'number') return held;
  return typeof held === 'string' && /^-?\d+(?:\.\d+)?$/.test(held) ? Number(held) : 0;
}

const KEY_NAMES = 'xyzabcdefghijklmnopqrstuvw';

/** Keys are x, y, z, a, ...; then k26, k27, ... */
export function keyName(index: number): string {
  return KEY_NAMES[index] ?? `k${index}`;
}
