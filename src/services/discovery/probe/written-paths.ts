// Middleware and plain `node:http` handlers register no routes, but their paths are in the source.

import { readFileSync } from 'node:fs';

import { AmbientGuard } from '../../../sim/index.ts';
import { attempt } from './patch.ts';

/** The start of a string that is a path, up to any wildcard or parameter. */
const PATH = /(?<=['"`]\^?)(?:\/[\w.-]+)+/g;
const MAX_PATHS = 100;

/** Lists the paths that the project's own files mention. They are only candidates to try. */
export function listWrittenPaths(files: readonly string[]): string[] {
  const read = (file: string): string | undefined =>
    AmbientGuard.runUnguarded(() => attempt(() => readFileSync(file, 'utf8')));
  const paths = files
    .filter((file) => !file.includes('/node_modules/'))
    .flatMap((file) => read(file)?.match(PATH) ?? []);
  return [...new Set(paths)].slice(0, MAX_PATHS);
}
