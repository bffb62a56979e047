// The redis-parser package is not used because it parses replies for clients, whereas a server must
// produce Redis' errors for bad requests.

/** Longer arguments are rejected, as with Redis' `proto-max-bulk-len`. */
const LONGEST_WORD_BYTES = 512 * 1024 * 1024;
const MOST_WORDS = 1_024 * 1_024;

/** A malformed request. The server sends the error and closes the connection. */
export class ProtocolError extends Error {}

/** Parses commands from a client's byte stream. Arguments are latin1 strings. */
export class RespReader {
  #bytes: Buffer = Buffer.alloc(0);
  #at = 0;

  push(bytes: Buffer): void {
    const rest = this.#bytes.subarray(this.#at);
    this.#bytes = rest.length === 0 ? bytes : Buffer.concat([rest, bytes]);
    this.#at = 0;
  }

  /**
   * Returns the next command, or null if it has not fully arrived. An empty line gives an empty
   * command.
   */
  next(): readonly string[] | null {
    const from = this.#at;
    const command = this.#command();
    if (command === null) this.#at = from;
    return command;
  }

  #command(): readonly string[] | null {
    const head = this.#line();
    if (head === null) return null;
    if (!head.startsWith('*')) return inlineWords(head);
    const count = lengthOf(head.slice(1), MOST_WORDS, 'invalid multibulk length');
    const words: string[] = [];
    while (words.length < count) {
      const line = this.#line();
      if (line === null) return null;
      if (!line.startsWith('$'))
        throw new ProtocolError(`Protocol error: expected '$', got '${line[0] ?? '\r'}'`);
      const length = lengthOf(line.slice(1), LONGEST_WORD_BYTES, 'invalid bulk length');
      if (this.#bytes.length < this.#at + length + 2) return null;
      words.push(this.#bytes.toString('latin1', this.#at, this.#at + length));
      this.#at += length + 2;
    }
    return words;
  }

  #line(): string | null {
    const end = this.#bytes.indexOf('\n', this.#at);
    if (end < 0) return null;
    const line = this.#bytes.toString('latin1', this.#at, end);
    this.#at = end + 1;
    return line.endsWith('\r') ? line.slice(0, -1) : line;
  }
}

function lengthOf(text: string, most: number, complaint: string): number {
  const length = /^-?\d{1,15}$/.test(text) ? Number(text) : NaN;
  if (!(length <= most) || (length < 0 && complaint.includes('invalid bulk')))
    throw new ProtocolError(`Protocol error: ${complaint}`);
  return length;
}

/** Parses an inline command, whose arguments are separated by spaces and may be quoted. */
function inlineWords(line: string): readonly string[] {
  const words = line.match(/"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\')*'|[^\s"']+/g) ?? [];
  return words.map((word) => {
    if (word.startsWith("'")) return word.slice(1, -1).replaceAll("\\'", "'");
    if (!word.startsWith('"')) return word;
    return word
      .slice(1, -1)
      .replace(/\\(?:x([\da-fA-F]{2})|([\s\S]))/g, (_, code: string | undefined, char: string) =>
        code === undefined ? (ESCAPED[char] ?? char) : String.fromCharCode(parseInt(code, 16)),
      );
  });
}

const ESCAPED: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  a: '\x07',
};
