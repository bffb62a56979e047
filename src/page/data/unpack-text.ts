// Overview: Loads the report data that is embedded in the page as base64. It inflates the bytes
// with the browser's `DecompressionStream` and parses them with `../../html/container.ts`.

import { unpackReport } from '../../report/html/container.ts';
import type { ReportData } from '../../report/html/report-data.ts';

export function decodeBase64(base64: string): Uint8Array<ArrayBuffer> {
  let text: string;
  try {
    text = atob(base64);
  } catch {
    throw new Error('The report data is corrupt: it is not valid base64.');
  }
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index += 1) bytes[index] = text.charCodeAt(index);
  return bytes;
}

function createDecompressor(): DecompressionStream {
  try {
    return new DecompressionStream('deflate-raw');
  } catch {
    throw new Error(
      'This browser cannot decompress the report. Use Chrome or Edge 110, Firefox 115, Safari 16.4 or later.',
    );
  }
}

/** @throws Error with a user-facing message if the data is corrupt. */
export async function inflate(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const decompressor = createDecompressor();
  try {
    const stream = new Blob([bytes]).stream().pipeThrough(decompressor);
    return new Uint8Array(await new Response(stream).arrayBuffer());
  } catch {
    throw new Error('The report data is corrupt or truncated: it cannot be decompressed.');
  }
}

/**
 * Loads the report that is embedded in the page.
 * @throws Error with a user-facing message if the data is corrupt.
 */
export async function loadReport(base64: string): Promise<ReportData> {
  // The inline script already shows a "browser too old" message. Never resolve, so that it stays
  // visible.
  if (!('toReversed' in Array.prototype)) return new Promise(() => undefined);
  return unpackReport(await inflate(decodeBase64(base64.trim())));
}
