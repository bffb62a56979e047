import { initSync, parse } from 'cjs-module-lexer';

import { ContentCache } from './content-cache.ts';
import type { ModuleFiles } from './module-files.ts';
import type { SourceUnit } from './source-unit.ts';
import { isTypeScript } from './typescript/source-files.ts';

/** Access to the code of a file, as the process would run it. */
export interface ScriptReader {
  readonly files: ModuleFiles;
  readonly getUnit: (path: string) => SourceUnit;
  /** Returns the JavaScript of a file, which may be TypeScript. */
  readonly getCode: (path: string) => string;
}

interface Lexed {
  readonly exports: readonly string[];
  readonly reexports: readonly string[];
}

const lexed = new ContentCache<Lexed>();
let isReady = false;

/**
 * Returns the named exports that `import` can see in a CommonJS file. They must be known before the
 * file runs, so Node.js extracts them from the source, and this uses the same lexer.
 */
export function findCommonJsExports(
  path: string,
  reader: ScriptReader,
  resolve: (specifier: string, from: string) => string,
  seen = new Set<string>(),
): Set<string> {
  const names = new Set<string>();
  if (seen.has(path) || !/\.[cm]?[jt]sx?$|\/[^.]+$/.test(path)) return names;
  seen.add(path);
  const found = lexExports(path, reader);
  for (const name of found.exports) names.add(name);
  for (const specifier of found.reexports) {
    let other: string;
    try {
      other = resolve(specifier, path);
      if (reader.files.kind(other) !== 'file') continue;
    } catch {
      continue; // The error surfaces when the file requires the module.
    }
    for (const name of findCommonJsExports(other, reader, resolve, seen)) names.add(name);
  }
  return names;
}

function lexExports(path: string, { getUnit, getCode }: ScriptReader): Lexed {
  const syntax = isTypeScript(path) ? getUnit(path).syntax : null;
  if (syntax !== null)
    return {
      exports: ['__esModule', ...syntax.exports, ...syntax.forwarded.map(({ name }) => name)],
      reexports: syntax.stars.map((star) => syntax.requests[star]!.specifier),
    };
  const code = getCode(path);
  return lexed.get(path, code, () => {
    if (!isReady) initSync();
    isReady = true;
    try {
      return parse(code);
    } catch {
      return { exports: [], reexports: [] };
    }
  });
}
