import { dirname } from 'node:path';

import type { ModuleFiles } from './module-files.ts';
import { Resolver } from './resolver.ts';
import { isInstalled, isTypeScript } from './typescript/source-files.ts';

const SPECIFIER = /\b(?:from|import|require)\s*\(?\s*['"]([^'"\n]+)['"]/g;
const EXTENSIONS = ['.js', '.ts', '.tsx', '.mts', '.cts'];

/**
 * Transpiles the project's files that an entry imports, directly or not. A compiler can take longer
 * than the watchdog allows for an event, so this is done before the run.
 */
export function precompile(files: ModuleFiles, entry: string, conditions: readonly string[]): void {
  // With both conditions, a package is found whichever of them it exports.
  const resolver = new Resolver(files, [...conditions, 'import']);
  const seen = new Set<string>();
  const pending: (readonly [specifier: string, from: string])[] = [[entry, entry]];
  for (const [specifier, from] of pending) {
    try {
      const folders = resolver.packageFolders(dirname(from));
      const path = resolver.require(specifier, from, folders, EXTENSIONS);
      if (path === null || seen.has(path) || isInstalled(path) || !/\.[cm]?[jt]sx?$/.test(path))
        continue;
      seen.add(path);
      const text = files.read(path);
      const code = isTypeScript(path) ? files.typescript.transpile(path, text).code : text;
      for (const [, imported] of code.matchAll(SPECIFIER)) pending.push([imported!, path]);
    } catch {
      // The process reports the error if it loads the file.
    }
  }
}
