/**
 * The code length of each byte and of EOS, as base-36 digits (RFC 7541, Appendix B). The code is
 * canonical, so the lengths determine it.
 */
const LENGTHS =
  'dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6ca' +
  'd67777777777777777777777878djde6f56565666577666567655677777fbeds' +
  'kmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn' +
  'qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrq' +
  'u';

const BYTES = 256;
const ROOT = 0;

const lengths = Array.from(LENGTHS, (digit) => parseInt(digit, 36));
const codes = new Uint32Array(BYTES + 1);
/** The decoding tree. Each node has two slots, which hold a child's index or `~byte` for a leaf. */
const tree: number[] = [0, 0];

function assignCodes(): void {
  const ordered = lengths
    .map((length, symbol) => ({ length, symbol }))
    .sort((a, b) => a.length - b.length || a.symbol - b.symbol);
  let code = 0;
  let before = 0;
  for (const { length, symbol } of ordered) {
    code <<= length - before;
    before = length;
    codes[symbol] = code;
    insertCode(code, length, symbol);
    code += 1;
  }
}

function insertCode(code: number, length: number, symbol: number): void {
  let node = ROOT;
  for (let bit = length - 1; bit > 0; bit -= 1) {
    const slot = node + ((code >> bit) & 1);
    if (tree[slot] === 0) {
      tree[slot] = tree.length;
      tree.push(0, 0);
    }
    node = tree[slot]!;
  }
  tree[node + (code & 1)] = ~symbol;
}

assignCodes();

/** Returns the encoded length in bytes. */
export function huffmanLength(text: Uint8Array): number {
  let bits = 0;
  for (const byte of text) bits += lengths[byte]!;
  return (bits + 7) >> 3;
}

export function huffmanEncode(text: Uint8Array): Buffer {
  const encoded = Buffer.alloc(huffmanLength(text));
  let at = 0;
  const put = (bit: number): void => {
    encoded[at >> 3]! |= bit << (7 - (at & 7));
    at += 1;
  };
  for (const byte of text)
    for (let bit = lengths[byte]! - 1; bit >= 0; bit -= 1) put((codes[byte]! >> bit) & 1);
  while ((at & 7) !== 0) put(1);
  return encoded;
}

/** Returns null if the encoding is invalid. */
export function huffmanDecode(encoded: Uint8Array): Buffer | null {
  const text: number[] = [];
  let node = ROOT;
  let depth = 0;
  let onlyOnes = true;
  for (const byte of encoded)
    for (let bit = 7; bit >= 0; bit -= 1) {
      const one = (byte >> bit) & 1;
      const next = tree[node + one]!;
      depth += 1;
      onlyOnes &&= one === 1;
      if (next >= 0) {
        node = next;
        continue;
      }
      if (~next === BYTES) return null;
      text.push(~next);
      node = ROOT;
      depth = 0;
      onlyOnes = true;
    }
  // The padding must be a prefix of the EOS code that is shorter than 8 bits.
  return depth > 7 || !onlyOnes ? null : Buffer.from(text);
}
