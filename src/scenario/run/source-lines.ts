// Maps positions in the running code to the source lines of the bundled protocols.
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { fileURLToPath } from 'node:url';

import { AmbientGuard } from '../../sim/index.ts';
import { isInternalFile } from '../../util/index.ts';

const NODE_CODE = /^.*\/((?:protocols|(?<=src\/)redis)\/.*)/;

/** Caches source maps by chunk path. The build keeps them only for chunks with node code. */
const sourceMaps = new Map<string, SourceMap | null>();

/**
 * Returns a location such as `protocols/consensus/raft/raft.ts:88`, or null if the position is not
 * in the code of a node. `file` is a path or a URL. Lines and columns start at 1.
 */
export function findNodeSourceLine(file: string, line: number, column: number): string | null {
  const path = file.startsWith('file:') ? fileURLToPath(file) : file;
  const entry = loadSourceMap(path)?.findEntry(line - 1, column - 1);
  const location =
    entry !== undefined && 'originalSource' in entry
      ? `${entry.originalSource}:${entry.originalLine + 1}`
      : `${path}:${line}`;
  return NODE_CODE.exec(location.replaceAll('\\', '/'))?.[1] ?? null;
}

function loadSourceMap(path: string): SourceMap | null {
  if (!isInternalFile(path)) return null;
  if (!sourceMaps.has(path))
    sourceMaps.set(
      path,
      AmbientGuard.runUnguarded(() => readSourceMap(`${path}.map`)),
    );
  return sourceMaps.get(path) ?? null;
}

function readSourceMap(file: string): SourceMap | null {
  if (!existsSync(file)) return null;
  return new SourceMap(JSON.parse(readFileSync(file, 'utf8')) as SourceMapPayload);
}
