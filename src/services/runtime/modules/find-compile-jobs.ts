import { dirname } from 'node:path';

import type { ModuleFiles } from './module-files.ts';
import { Resolver } from './resolver.ts';
import type { CompileJob } from './typescript/compile-job.ts';
import { isDeclarationFile, isInstalled, isTypeScript } from './typescript/source-files.ts';

const SPECIFIER = /\b(?:from|import|require)\s*\(?\s*['"]([^'"\n]+)['"]/g;
const TYPE_IMPORT = /^(?:import|export) type\s[^'";=]*\bfrom\s*['"].*?['"]/gm;
const EXTENSIONS = ['.js', '.ts', '.tsx', '.mts', '.cts'];

/**
 * Follows the imports of an entry through the project's files. Removes the types of most files, and
 * returns a job for each one that needs the project's compiler.
 */
export function findCompileJobs(
  files: ModuleFiles,
  entry: string,
  conditions: readonly string[],
): CompileJob[] {
  // With both conditions, a package is found whichever of them it exports.
  const resolver = new Resolver(files, { isCompiled: true }, [...conditions, 'import']);
  const seen = new Set<string>();
  const jobs: CompileJob[] = [];
  const pending: (readonly [specifier: string, from: string])[] = [[entry, entry]];
  for (const [specifier, from] of pending) {
    try {
      const folders = resolver.packageFolders(dirname(from));
      const path = resolver.require(specifier, from, folders, EXTENSIONS);
      if (path === null || seen.has(path) || isInstalled(path) || !/\.[cm]?[jt]sx?$/.test(path))
        continue;
      seen.add(path);
      if (isDeclarationFile(path)) continue;
      const text = files.read(path);
      const plan = isTypeScript(path) ? files.typescript.plan(path, text) : { code: text };
      if ('project' in plan) jobs.push(plan);
      const code = 'project' in plan ? text.replace(TYPE_IMPORT, '') : plan.code;
      for (const [, imported] of code.matchAll(SPECIFIER)) pending.push([imported!, path]);
    } catch {
      // The process reports the error if it loads the file.
    }
  }
  return jobs;
}
