/**
 * PostgreSQL message formats: https://www.postgresql.org/docs/current/protocol-message-formats.html
 */

export function int32(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(values.length * 4);
  values.forEach((value, at) => bytes.writeInt32BE(value, at * 4));
  return bytes;
}

/** Encodes a protocol message. String parts are NUL-terminated. */
export function message(type: string, ...parts: readonly (string | Uint8Array)[]): Buffer {
  const body = parts.map((part) => (typeof part === 'string' ? Buffer.from(`${part}\0`) : part));
  const length = body.reduce((sum, part) => sum + part.length, 4);
  return Buffer.concat([Buffer.from(type), int32(length), ...body]);
}

export type TransactionStatus = 'I' | 'T' | 'E';

export function readyForQuery(status: TransactionStatus): Buffer {
  return message('Z', Buffer.from(status));
}

export function errorResponse(severity: 'ERROR' | 'FATAL', code: string, text: string): Buffer {
  const fields = [`S${severity}`, `V${severity}`, `C${code}`, `M${text}`];
  return message('E', ...fields, Buffer.alloc(1));
}

export const typeOf = (one: Buffer): string => String.fromCharCode(one[0]!);

/** Reads the NUL-terminated string at `offset`. */
export const textAt = (bytes: Buffer, at: number): string =>
  bytes.toString('utf8', at, bytes.indexOf(0, at));

/** Returns the SQL of a Query or Parse message, and an empty string for any other message. */
export function sqlOf(one: Buffer): string {
  const type = typeOf(one);
  if (type === 'Q') return textAt(one, 5);
  return type === 'P' ? textAt(one, one.indexOf(0, 5) + 1) : '';
}

/** Splits bytes into complete messages, ignoring an incomplete one at the end. */
export function messagesIn(bytes: Buffer): Buffer[] {
  const found: Buffer[] = [];
  for (let at = 0; at + 5 <= bytes.length;) {
    const end = at + 1 + bytes.readInt32BE(at + 1);
    if (end > bytes.length) break;
    found.push(bytes.subarray(at, end));
    at = end;
  }
  return found;
}

/** Splits a client's byte stream into messages. Startup messages have no type byte. */
export class MessageReader {
  #rest = Buffer.alloc(0);
  isStarted = false;

  push(bytes: Buffer): void {
    this.#rest = this.#rest.length === 0 ? Buffer.from(bytes) : Buffer.concat([this.#rest, bytes]);
  }

  next(): Buffer | null {
    const head = this.isStarted ? 1 : 0;
    if (this.#rest.length < head + 4) return null;
    const end = head + this.#rest.readInt32BE(head);
    if (this.#rest.length < end) return null;
    const one = this.#rest.subarray(0, end);
    this.#rest = this.#rest.subarray(end);
    return one;
  }
}
