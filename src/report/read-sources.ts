import type { SourceLine } from '../scenario/index.ts';
import { maskSecrets, readTextFile } from '../util/index.ts';

const MAX_SOURCE_LENGTH = 200;
const LINE_BREAK = /\r\n|[\n\r\u2028\u2029]/;

/** Reads the code at places such as `orders.ts:41`. */
export function readSources(sites: readonly string[]): SourceLine[] {
  return [...new Set(sites)].map((site) => ({ site, text: readSourceLine(site) }));
}

/**
 * Reads the lines of a source file, or returns null if it is missing. Secrets are masked first,
 * because one that is split into lines or cut off is no longer recognized.
 */
export function readSourceLines(file: string): string[] | null {
  try {
    const text = readTextFile(file);
    const [lines, masked] = [text, maskSecrets(text)].map((one) => one.split(LINE_BREAK)) as [
      string[],
      string[],
    ];
    if (lines.length === masked.length) return masked;
    // A secret spans lines. The others must keep their numbers.
    const kept = new Set(masked);
    return lines.map((line) => (kept.has(line) ? line : '...'));
  } catch {
    return null;
  }
}

function readSourceLine(site: string): string {
  const [, file = '', line = ''] = /^(.*):(\d+)$/.exec(site) ?? [];
  try {
    const text = readTextFile(file).split(/\r?\n/)[Number(line) - 1] ?? '';
    return text.replaceAll('\t', ' ').trim().slice(0, MAX_SOURCE_LENGTH);
  } catch {
    return '';
  }
}
