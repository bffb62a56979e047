const ZERO = 0x30;
const NINE = 0x39;
/** So many digits fit into a small integer, with which processors are faster. */
const SMALL_DIGITS = 9;

/** Behind the digits that begin at `start`, or behind as many of them as a small integer has. */
export function digitsEnd(text: string, start: number): number {
  const limit = Math.min(text.length, start + SMALL_DIGITS);
  let end = start;
  while (end < limit && text.charCodeAt(end) >= ZERO && text.charCodeAt(end) <= NINE) end++;
  return end;
}

/** The number that the digits in `text[start, end)` write. */
export function integerOf(text: string, start: number, end: number): number {
  let integer = 0;
  for (let at = start; at < end; at++) integer = integer * 10 + text.charCodeAt(at) - ZERO;
  return integer;
}
