import { SourceMap, type SourceMapping, type SourceMapPayload } from 'node:module';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { decodeLeniently, listAncestors } from '../../../../util/index.ts';
import { DISK } from '../typescript/source-files.ts';
import type { Position } from './text-lines.ts';

/** A position in a file as the user wrote it. */
export interface SourcePosition extends Position {
  readonly file: string;
  /** True if the map has an absolute path, which does not change when the project moves. */
  readonly isPinned?: boolean;
}

/** Returns null for generated code that has no source. */
export type PositionLookup = (position: Position) => SourcePosition | null;

const MAP_COMMENT = /\/[/*][#@] sourceMappingURL=([^\s'"`*]+)\s*(?:\*\/\s*)?$/gm;
const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Reads a map whose only source is `file`. */
export function parseOwnMap(json: string, file: string): PositionLookup {
  return createLookup(JSON.parse(json) as SourceMapPayload, () => ({ file }));
}

/**
 * Reads the inline or external map that a file names. Returns null if it has none or if the map is
 * missing or invalid, which Node.js also ignores.
 */
export function loadAttachedMap(
  path: string,
  text: string,
  read: (path: string) => string,
): PositionLookup | null {
  const url = [...text.matchAll(MAP_COMMENT)].at(-1)?.[1];
  if (url === undefined) return null;
  try {
    const inline = /^data:[^,]*?(;base64)?,(.*)/.exec(url);
    const mapPath = inline === null ? toPath(decodeURIComponent(url), dirname(path)) : path;
    const json =
      inline === null
        ? read(mapPath)
        : inline[1] === undefined
          ? decodeURIComponent(inline[2]!)
          : decodeLeniently(Buffer.from(inline[2]!, 'base64'));
    const payload = JSON.parse(json) as Partial<SourceMapPayload>;
    const root = (payload.sourceRoot ?? '').replace(/(?<=[^/])$/, '/');
    return createLookup(payload as SourceMapPayload, (source) =>
      findSource(isAbsolute(source) ? source : root + source, dirname(mapPath)),
    );
  } catch {
    return null;
  }
}

function toPath(pathOrUrl: string, folder: string): string {
  return pathOrUrl.startsWith('file:///') ? fileURLToPath(pathOrUrl) : resolve(folder, pathOrUrl);
}

type Source = Pick<SourcePosition, 'file' | 'isPinned'>;

function findSource(source: string, folder: string): Source {
  // Bundlers write `webpack://name/./src/main.ts`, relative to a root that they do not record.
  const bundled = /^(?!file:)[a-z][\w-]+:\/\/+(?:[^/]*\/(?=\.)|\[project\]\/)?(.*)/.exec(source);
  if (bundled === null)
    return { file: toPath(source, folder), isPinned: /^(?:file:|\/|[a-z]:)/i.test(source) };
  const candidates = listAncestors(folder).map((root) => join(root, bundled[1]!));
  return { file: candidates.find((file) => DISK.kind(file) === 'file') ?? candidates[0]! };
}

function createLookup(payload: SourceMapPayload, find: (source: string) => Source): PositionLookup {
  const map = new SourceMap(payload);
  const sources = new Map<string, Source>();
  return ({ line, column }) => {
    const entry: Partial<SourceMapping> = map.findEntry(line, column);
    const { generatedLine, originalSource, originalLine = 0, originalColumn = 0 } = entry;
    // Without a mapping on the line, `findEntry` returns one from an earlier line.
    if (generatedLine !== line || originalSource === undefined) return null;
    if (!sources.has(originalSource)) sources.set(originalSource, find(originalSource));
    return { ...sources.get(originalSource)!, line: originalLine, column: originalColumn };
  };
}

/** Encodes pairs of a generated position and its source, given in generated order. */
export function encodeMap(
  pairs: readonly (readonly [Position, SourcePosition])[],
  nameSource: (file: string) => string,
): object {
  const files = new Map<string, number>();
  const lines: string[][] = [];
  let previous = [0, 0, 0, 0];
  for (const [{ line, column }, source] of pairs) {
    if (!files.has(source.file)) files.set(source.file, files.size);
    if (lines[line] === undefined) previous[0] = 0;
    const fields = [column, files.get(source.file)!, source.line, source.column];
    const deltas = fields.map((field, index) => field - previous[index]!);
    (lines[line] ??= []).push(deltas.map(encodeVlq).join(''));
    previous = fields;
  }
  const mappings = Array.from(lines, (segments?: string[]) => segments?.join() ?? '').join(';');
  return { version: 3, sources: [...files.keys()].map(nameSource), names: [], mappings };
}

function encodeVlq(value: number): string {
  let text = '';
  let rest = value < 0 ? (-value << 1) | 1 : value << 1;
  for (; rest >= 32; rest >>>= 5) text += BASE64[(rest & 31) | 32]!;
  return text + BASE64[rest]!;
}

export function formatMapComment(map: object): string {
  const data = Buffer.from(JSON.stringify(map)).toString('base64');
  // The name is split so that tools do not take this line for the map of splitbrain's own code.
  return ['\n//# sourceMapping', `URL=data:application/json;base64,${data}`].join('');
}
