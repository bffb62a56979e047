import { unpackReport } from '../../html/container.ts';
import type { ReportData } from '../../html/report-data.ts';
/** Deflated bytes that stand in the page as base64. @throws Error with a sentence for people. */
export async function unpackText(base64: string): Promise<Uint8Array> {
  return inflate(bytesOf(base64.trim()));
}

function bytesOf(base64: string): Uint8Array<ArrayBuffer> {
  let text: string;
  try {
    text = atob(base64);
  } catch {
    throw new Error('The data of this report is damaged: it is no base64 text.');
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
      'This browser cannot decompress the report. Use Chrome 103, Firefox 113, Safari 16.4 or later.',
    );
  }
}

async function inflate(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const decompressor = createDecompressor();
  try {
    const stream = new Blob([bytes]).stream().pipeThrough(decompressor);
    return new Uint8Array(await new Response(stream).arrayBuffer());
  } catch {
    throw new Error('The data of this report is damaged or cut off: it cannot be unpacked.');
  }
}

/** Reads the report that stands in the page. @throws Error with a sentence for people. */
export async function loadReport(base64: string): Promise<ReportData> {
  // The page has said that this browser is too old for it: nothing may draw over that.
  if (!('toReversed' in Array.prototype)) return new Promise(() => undefined);
  return unpackReport(await unpackText(base64));
}
