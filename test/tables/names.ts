export const words = (text: string): string[] => text.trim().split(/\s+/);

/** Includes both ends. */
export const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, index) => from + index);

/** Turns `notFound` or `NotFound` into `NOT_FOUND`. */
export const toConstantName = (name: string): string =>
  name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, '_').toUpperCase();

/** Parses `1 A B 7 C`, in which a name without a number follows the one before it. */
export function parseCodes(text: string): Record<string, number> {
  let next = 0;
  const codes: Record<string, number> = {};
  for (const word of words(text))
    if (/^-?\d+$/.test(word)) next = Number(word);
    else codes[word] = next++;
  return codes;
}
