const KEY_NAMES = 'xyzabcdefghijklmnopqrstuvw';

/** Keys are x, y, z, a, ...; then k26, k27, ... */
export function keyName(index: number): string {
  return KEY_NAMES[index] ?? `k${index}`;
}
