import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { threadId } from 'node:worker_threads';

import { hashText } from '../typescript/compile-cache.ts';
import type { ScriptMap } from './script-map.ts';
import { encodeMap } from './source-map.ts';

const requestedFolder = process.env['NODE_V8_COVERAGE'] ?? '';
/** The directory in which Node.js writes coverage for c8. */
const folder = requestedFolder === '' ? null : resolve(requestedFolder);
const writerId = `${process.pid}-${threadId}`;
/** An end offset beyond any file, which makes c8 apply the range before all others. */
const WHOLE_FILE = 2 ** 30;

export function isNodeCoverageEnabled(): boolean {
  return folder !== null;
}

/**
 * Adds the script's source map to the reports of Node.js, which records maps only for the modules
 * that it loads itself. c8 merges all files in the directory.
 */
export function reportToNodeCoverage(url: string, map: ScriptMap): void {
  const { path, text, headLength } = map.script;
  // c8 knows the script only by the lengths of its lines. The wrapper becomes a line without
  // mappings, so that its functions are not counted.
  const starts = [0, headLength, ...map.lines.starts.slice(1), text.length + 1];
  const lineLengths = starts.slice(1).map((start, line) => start - starts[line]! - 1);
  const pairs = map.listTokens().map(([offset, source]) => {
    const { line, column } = map.lines.toPosition(offset);
    return [{ line: line + 1, column: line === 0 ? column - headLength : column }, source] as const;
  });
  if (pairs.length === 0) return;
  // Without an entry under the file's own URL, `--all` would add an uncovered function to it.
  const ranges = [{ startOffset: 0, endOffset: WHOLE_FILE, count: 0 }];
  const functions = [{ functionName: '', isBlockCoverage: false, ranges }];
  const isSource = pairs.every(([, { file }]) => file === path);
  const report = {
    result: isSource ? [{ scriptId: '0', url: pathToFileURL(path).href, functions }] : [],
    'source-map-cache': { [url]: { lineLengths, data: encodeMap(pairs, (file) => file) } },
  };
  const file = join(folder!, `splitbrain-${hashText(url)}.json`);
  mkdirSync(folder!, { recursive: true });
  writeFileSync(`${file}.${writerId}`, JSON.stringify(report));
  renameSync(`${file}.${writerId}`, file);
}
