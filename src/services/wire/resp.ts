// Parses RESP2 and RESP3: https://redis.io/docs/latest/develop/reference/protocol-spec/

import { MalformedMessage } from './bytes.ts';

/** A verbatim string begins with its format, such as `txt:`. */
const VERBATIM_PREFIX_LENGTH = 4;

/** A RESP value with its type byte. The content of a null is null. */
export interface Value {
  readonly type: string;
  readonly content: Buffer | readonly Value[] | null;
  /** The offset after the value. It lies beyond the buffer if the value is incomplete. */
  readonly end: number;
}

export function measureValue(start: Buffer): number {
  return parseValue(start).end;
}

export function parseValue(bytes: Buffer, offset = 0): Value {
  const lineEnd = bytes.indexOf('\r\n', offset);
  if (lineEnd < 0) return { type: '', content: null, end: bytes.length + 1 };
  const type = String.fromCharCode(bytes[offset]!);
  const line = bytes.subarray(offset + 1, lineEnd);
  let end = lineEnd + 2;
  if ('+-:,#('.includes(type)) return { type, content: line, end };
  const size = type === '_' ? -1 : Number(line.toString('latin1'));
  if (size < 0) return { type, content: null, end };
  if ('$!='.includes(type)) {
    const start = type === '=' ? end + VERBATIM_PREFIX_LENGTH : end;
    return { type, content: bytes.subarray(start, end + size), end: end + size + 2 };
  }
  if (!'*~>%|'.includes(type)) throw new MalformedMessage('it is not RESP');
  const content: Value[] = [];
  const count = '%|'.includes(type) ? 2 * size : size;
  while (content.length < count && end <= bytes.length) {
    const item = parseValue(bytes, end);
    content.push(item);
    ({ end } = item);
  }
  return { type, content, end };
}

export function listItems({ content }: Value): readonly Value[] {
  return content === null || Buffer.isBuffer(content) ? [] : content;
}

export function isError({ type }: Value): boolean {
  return type === '-' || type === '!';
}
