/** An HTTP request whose body has not been decoded. */
export interface RawRequest {
  readonly method: string;
  /** The path and query string. */
  readonly target: string;
  /** Header names are in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}

/** Thrown for bytes that are not a valid HTTP request. */
export class BadRequest extends Error {}

const HEAD_END = '\r\n\r\n';

/** Parses HTTP/1.1 requests from a connection's byte stream. */
export class RequestReader {
  #bytes: Buffer = Buffer.alloc(0);
  #continue: 'unasked' | 'due' | 'sent' = 'unasked';

  /** True once for each request whose body is held back by `Expect: 100-continue`. */
  takeContinue(): boolean {
    if (this.#continue !== 'due') return false;
    this.#continue = 'sent';
    return true;
  }

  push(bytes: Buffer): void {
    this.#bytes = Buffer.concat([this.#bytes, bytes]);
  }

  /** Returns the next request, or null if it has not fully arrived. */
  next(): RawRequest | null {
    const headEnd = this.#bytes.indexOf(HEAD_END);
    if (headEnd < 0) return null;
    const [first = '', ...lines] = this.#bytes.toString('latin1', 0, headEnd).split('\r\n');
    const [, method, target] = /^([A-Z]+) (\S+) HTTP\/1\.[01]$/.exec(first) ?? [];
    if (method === undefined || target === undefined) throw new BadRequest(first);
    const headers = Object.fromEntries(
      lines.map((line) => {
        const colon = line.indexOf(':');
        if (colon < 1) throw new BadRequest(line);
        return [line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trim()] as const;
      }),
    );
    const from = headEnd + HEAD_END.length;
    const found = /chunked/i.test(headers['transfer-encoding'] ?? '')
      ? this.#readChunkedBody(from)
      : this.#readSizedBody(from, headers['content-length'] ?? '0');
    if (this.#continue === 'unasked' && /100-continue/i.test(headers['expect'] ?? ''))
      this.#continue = 'due';
    if (found === null) return null;
    this.#continue = 'unasked';
    this.#bytes = this.#bytes.subarray(found.end);
    return { method, target, headers, body: found.body };
  }

  #readSizedBody(
    from: number,
    text: string,
  ): { readonly body: Buffer; readonly end: number } | null {
    if (!/^\d{1,15}$/.test(text)) throw new BadRequest(`content-length: ${text}`);
    const end = from + Number(text);
    return this.#bytes.length < end ? null : { body: this.#bytes.subarray(from, end), end };
  }

  #readChunkedBody(from: number): { readonly body: Buffer; readonly end: number } | null {
    const parts: Buffer[] = [];
    for (let offset = from; ;) {
      const lineEnd = this.#bytes.indexOf('\r\n', offset);
      if (lineEnd < 0) return null;
      const [size] = /^[\da-f]{1,8}/i.exec(this.#bytes.toString('latin1', offset, lineEnd)) ?? [];
      if (size === undefined) throw new BadRequest('a chunk without a size');
      const start = lineEnd + 2;
      const end = start + parseInt(size, 16);
      if (this.#bytes.length < end + 2) return null;
      if (end === start) return { body: Buffer.concat(parts), end: end + 2 };
      parts.push(this.#bytes.subarray(start, end));
      offset = end + 2;
    }
  }
}
