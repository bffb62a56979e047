/** A FIFO of bytes, stored as the chunks in which they were pushed. */
export class ByteQueue {
  length = 0;
  readonly #pieces: Uint8Array[] = [];

  /** Appends bytes without copying, so the caller must not modify them afterward. */
  push(bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    this.#pieces.push(bytes);
    this.length += bytes.length;
  }

  /** Returns a copy of up to `length` bytes, starting at `offset`. */
  copy(offset: number, length: number): Uint8Array {
    const result = new Uint8Array(Math.max(0, Math.min(length, this.length - offset)));
    let at = -offset;
    for (const piece of this.#pieces) {
      if (at >= result.length) break;
      const wanted = piece.subarray(Math.max(0, -at), result.length - at);
      if (wanted.length > 0) result.set(wanted, Math.max(0, at));
      at += piece.length;
    }
    return result;
  }

  /** Removes the first `count` bytes. */
  drop(count: number): void {
    let left = Math.min(count, this.length);
    this.length -= left;
    while (left > 0) {
      const first = this.#pieces[0]!;
      if (first.length > left) {
        this.#pieces[0] = first.subarray(left);
        return;
      }
      left -= first.length;
      this.#pieces.shift();
    }
  }

  take(length: number): Uint8Array {
    const bytes = this.copy(0, length);
    this.drop(bytes.length);
    return bytes;
  }
}
