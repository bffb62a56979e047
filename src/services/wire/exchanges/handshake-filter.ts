const HANDSHAKE = Buffer.from([0x16, 3, 3]);
const HEADER_BYTES = 5;

/** Drops the handshake records at the start of a simulated TLS stream. Plain text follows them. */
export class HandshakeFilter {
  hasHandshake = false;
  /**
   * The incomplete handshake record so far. Null once the handshake is over, or if there was none.
   */
  #pending: Buffer | null = Buffer.alloc(0);

  filter(bytes: Buffer): Buffer {
    if (this.#pending === null) return bytes;
    let rest = Buffer.concat([this.#pending, bytes]);
    while (HANDSHAKE.subarray(0, rest.length).equals(rest.subarray(0, HANDSHAKE.length))) {
      const end = rest.length < HEADER_BYTES ? Infinity : HEADER_BYTES + rest.readUInt16BE(3);
      if (rest.length < end) {
        this.#pending = rest;
        return Buffer.alloc(0);
      }
      this.hasHandshake = true;
      rest = rest.subarray(end);
    }
    this.#pending = null;
    return rest;
  }
}
