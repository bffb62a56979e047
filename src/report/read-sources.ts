import type { SourceLine } from '../scenario/index.ts';
import { readTextFile } from '../util/index.ts';

const MAX_SOURCE_LENGTH = 200;

/** Reads the code at places such as `orders.ts:41`. */
export function readSources(sites: readonly string[]): SourceLine[] {
  return [...new Set(sites)].map((site) => ({ site, text: readSourceLine(site) }));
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
