// The checks that nghttp2 and Node.js apply to header lists.

import type { Header } from '../../wire/index.ts';

/** RFC 9113, section 6.5.2 counts this for each field. */
const FIELD_OVERHEAD_BYTES = 32;

function measure(headers: readonly Header[], overheadBytes: number): number {
  return headers.reduce(
    (sum, [name, value]) => sum + name.length + value.length + overheadBytes,
    0,
  );
}

/** The size that `maxHeaderListSize` limits. */
export function measureList(headers: readonly Header[]): number {
  return measure(headers, FIELD_OVERHEAD_BYTES);
}

/** The upper bound of the compressed size, which `maxSendHeaderBlockLength` limits. */
export function estimateBlock(headers: readonly Header[]): number {
  return measure(headers, 12) + 17;
}

export function dropPaddedFields(headers: readonly Header[]): Header[] {
  // @standard RFC 9113
  return headers.filter(([, value]) => !/^[ \t]|[ \t]$/.test(value));
}

/** Whether the path or the length is invalid, which fails the stream. */
export function isMalformed(headers: readonly Header[]): boolean {
  const [path = '/', length = '0'] = [':path', 'content-length'].map((name) =>
    findField(headers, name),
  );
  // @standard RFC 9113
  return !/^(?:\*|\/[!-~\x80-\uffff]*)$/.test(path) || !/^\d+$/.test(length);
}

export function findField(headers: readonly Header[], name: string): string | undefined {
  return headers.find((header) => header[0] === name)?.[1];
}

/** Returns the size that the body must have, or null if the message does not fix it. */
export function findBodyBytes(
  headers: readonly Header[],
  method: string | undefined,
): number | null {
  const [length, status] = ['content-length', ':status'].map((name) => findField(headers, name));
  const hasNoBody = status !== undefined && (method === 'HEAD' || status === '304');
  return length === undefined || hasNoBody || method === 'CONNECT' ? null : Number(length);
}
