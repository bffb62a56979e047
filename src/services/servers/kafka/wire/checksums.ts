function createCrc(polynomial: number): (bytes: Uint8Array) => number {
  const table = Uint32Array.from({ length: 256 }, (_, byte) => {
    let crc = byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? polynomial : 0);
    return crc;
  });
  return (bytes) => {
    let crc = -1;
    for (const byte of bytes) crc = (crc >>> 8) ^ table[(crc ^ byte) & 0xff]!;
    return ~crc >>> 0;
  };
}

/** The checksum of messages in formats 0 and 1. */
export const crc32: (bytes: Uint8Array) => number = createCrc(0xedb88320);
/** The checksum of record batches. */
export const crc32c: (bytes: Uint8Array) => number = createCrc(0x82f63b78);
