import { readBson, writeBson } from './bson.ts';
import type { Document, Value } from './values.ts';

const HEADER = 16;
const OP_REPLY = 1;
const OP_QUERY = 2004;
const OP_MSG = 2013;
const CHECKSUM_PRESENT = 1;
const MORE_TO_COME = 2;
const EXHAUST_ALLOWED = 0x1_0000;

export interface Request {
  readonly id: number;
  /** Without the collection of an OP_QUERY, which is always `$cmd`. */
  readonly body: Document;
  readonly database: string;
  /** Greets in the way of old: answers look otherwise. */
  readonly isQuery: boolean;
  /** Nobody waits for an answer (`w: 0`). */
  readonly isSilent: boolean;
  /** Answers may go on coming: how a driver watches its server. */
  readonly isWatching: boolean;
}

/** Takes messages out of a stream of bytes. */
export class MessageReader {
  #bytes: Buffer = Buffer.alloc(0);

  push(bytes: Buffer): void {
    this.#bytes =
      this.#bytes.length === 0 ? Buffer.from(bytes) : Buffer.concat([this.#bytes, bytes]);
  }

  /** Null: not whole yet. */
  next(): Request | null {
    if (this.#bytes.length < HEADER) return null;
    const length = this.#bytes.readInt32LE(0);
    if (this.#bytes.length < length) return null;
    const message = this.#bytes.subarray(0, length);
    this.#bytes = this.#bytes.subarray(length);
    return requestOf(message);
  }
}

function requestOf(message: Buffer): Request {
  const id = message.readInt32LE(4);
  const code = message.readInt32LE(12);
  if (code === OP_QUERY) {
    const nameEnd = message.indexOf(0, HEADER + 4);
    const [database = ''] = message.toString('utf8', HEADER + 4, nameEnd).split('.');
    const { document: body } = readBson(message, nameEnd + 9);
    return { id, body, database, isQuery: true, isSilent: false, isWatching: false };
  }
  if (code !== OP_MSG) throw new Error(`no message has the code ${code}`);
  const flags = message.readUInt32LE(HEADER);
  const end = message.length - ((flags & CHECKSUM_PRESENT) === 0 ? 0 : 4);
  const body = new Map<string, Value>();
  let at = HEADER + 4;
  while (at < end) {
    const kind = message[at];
    at += 1;
    if (kind === 0) {
      const section = readBson(message, at);
      for (const [name, value] of section.document) body.set(name, value);
      at = section.end;
      continue;
    }
    // Documents of one field, such as those of an insert.
    const sectionEnd = at + message.readInt32LE(at);
    const nameEnd = message.indexOf(0, at + 4);
    const documents: Document[] = [];
    for (let next = nameEnd + 1; next < sectionEnd;) {
      const { document, end: after } = readBson(message, next);
      documents.push(document);
      next = after;
    }
    body.set(message.toString('utf8', at + 4, nameEnd), documents);
    at = sectionEnd;
  }
  return {
    id,
    body,
    database: body.get('$db') as string,
    isQuery: false,
    isSilent: (flags & MORE_TO_COME) !== 0,
    isWatching: (flags & EXHAUST_ALLOWED) !== 0,
  };
}

/** `isFollowed`: another answer to the same request comes after it. */
export function answerTo(
  { id, isQuery }: Pick<Request, 'id' | 'isQuery'>,
  number: number,
  answer: Document,
  isFollowed = false,
): Buffer {
  const document = writeBson(answer);
  // Flags, and the kind of the only section; or flags, cursor, first and count of an OP_REPLY.
  const before = Buffer.alloc(isQuery ? 20 : 5);
  if (isQuery) before.writeInt32LE(1, 16);
  else if (isFollowed) before.writeInt32LE(MORE_TO_COME, 0);
  const header = Buffer.alloc(HEADER);
  header.writeInt32LE(HEADER + before.length + document.length, 0);
  header.writeInt32LE(number, 4);
  header.writeInt32LE(id, 8);
  header.writeInt32LE(isQuery ? OP_REPLY : OP_MSG, 12);
  return Buffer.concat([header, before, document]);
}
