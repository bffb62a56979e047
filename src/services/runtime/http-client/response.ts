import type * as nodeHttp from 'node:http';
import type * as nodeZlib from 'node:zlib';

import { readCookies } from './cookie-jar.ts';
import type { HttpAnswer } from './types.ts';

/** The zlib function for each `content-encoding`. */
const DECOMPRESSORS = {
  gzip: 'gunzipSync',
  deflate: 'inflateSync',
  br: 'brotliDecompressSync',
} as const;

export function parseResponse(
  { statusCode = 0, headers }: nodeHttp.IncomingMessage,
  bytes: Buffer,
  zlib: typeof nodeZlib,
): Omit<HttpAnswer, 'method' | 'path'> {
  const packed = headers['content-encoding'] as keyof typeof DECOMPRESSORS | undefined;
  const unpack = packed === undefined ? undefined : DECOMPRESSORS[packed];
  const text = (unpack === undefined ? bytes : zlib[unpack](bytes)).toString();
  const texts = Object.entries(headers).map(([name, value]) => [name, String(value)] as const);
  return {
    status: statusCode,
    headers: Object.fromEntries(texts),
    cookies: readCookies(headers['set-cookie'] ?? []),
    body: parseBody(text, headers['content-type']),
  };
}

/**
 * Also parses bodies without a `content-type`, because many small services send JSON without one.
 */
function parseBody(text: string, type: string | undefined): unknown {
  if (text === '' || (type !== undefined && !/\bjson\b/.test(type))) return text;
  try {
    return JSON.parse(text) as unknown;
  } catch (error) {
    if (type === undefined) return text;
    throw error;
  }
}
