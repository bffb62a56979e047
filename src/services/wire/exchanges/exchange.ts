// Overview: Reconstructs HTTP/1 and HTTP/2 requests and responses from the bytes of a TCP
// connection.

import type { HttpMessage } from '../../../sim/index.ts';
import { loadBuiltIn } from '../../../util/index.ts';

export type { Exchange, HttpMessage } from '../../../sim/index.ts';

const zlib = loadBuiltIn('node:zlib');

/** A larger body is a result rather than an error, so it is not parsed. */
export const MAX_JSON_BYTES = 32_768;
/** Messages are decoded while a service runs, and `JSON` is then the service's own. */
const parseJson = JSON.parse;

export function createMessage(maxBytes: number = Infinity): HttpMessage {
  return { headers: {}, chunks: [], isComplete: false, length: 0, maxBytes };
}

/** Adds a copy of the bytes to the body. */
export function appendBody(message: HttpMessage, bytes: Uint8Array): void {
  if (message.length <= message.maxBytes) message.chunks.push(Buffer.from(bytes));
  message.length += bytes.length;
}

/** Returns the body if it is a small and complete JSON object or array, and otherwise undefined. */
export function readJson(message: HttpMessage | undefined): unknown {
  if (message?.isComplete !== true || message.length > MAX_JSON_BYTES) return undefined;
  const text = readText(message);
  return /^\s*[[{]/.test(text) ? parseText(text, undefined) : undefined;
}

/** Returns `fallback` unless the text is JSON. */
export function parseText(text: string, fallback: unknown): unknown {
  try {
    return parseJson(text);
  } catch {
    return fallback;
  }
}

/** Returns the body as far as it was kept, or an empty string if it cannot be decompressed. */
export function readText(
  { headers, chunks }: HttpMessage,
  maxBytes: number = MAX_JSON_BYTES,
): string {
  const bytes = Buffer.concat(chunks);
  const encoding = headers['content-encoding'] ?? 'identity';
  if (encoding === 'identity') return bytes.toString();
  try {
    const decompress = encoding === 'br' ? zlib.brotliDecompressSync : zlib.unzipSync;
    return decompress(bytes, maxBytes === Infinity ? {} : { maxOutputLength: maxBytes }).toString();
  } catch {
    return '';
  }
}
