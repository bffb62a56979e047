// Finds the TypeScript source of a build output that does not exist yet.

import { existsSync } from 'node:fs';
import { join, posix, relative } from 'node:path';

import { getKind } from '../../files/index.ts';
import { readOrEmpty } from '../try-read.ts';
import type { Deployment } from './deployment.ts';
import { findOwner } from './package-state.ts';

const OUTPUT_FOLDER = /^\.?(?:dist|build|built|out|output|lib|compiled)(?:[-_]\w+)?$/;
const BUILD_SCRIPT = /^(?:pre|post)?(?:build|compile|bundle|transpile|prestart)/;
const BUNDLER_CONFIG =
  /^(?:(?:tsup|tsdown|esbuild|rollup|webpack|rspack|build)(?:\.config)?\.[cm]?[jt]s)$/;
const TYPESCRIPT_PATH = /[\w./-]+\.[cm]?ts\b/g;

/** Returns the source of a missing file. Both paths are relative to the project. */
export function findSource(deployment: Deployment, output: string): string | undefined {
  const cwd = findOwner(deployment, output)?.folder ?? '.';
  const segments = posix.relative(cwd, output.replace(/\.[cm]?js$/, '')).split('/');
  const settings = readBuildSettings(deployment, cwd);
  // `node dist` runs the index file.
  if (OUTPUT_FOLDER.test(segments.join('/'))) segments.push('index');
  const outDir = settings.outDirs.find((one) => `${segments.join('/')}/`.startsWith(`${one}/`));
  const depth = outDir?.split('/').length ?? segments.findIndex((s) => OUTPUT_FOLDER.test(s)) + 1;
  const name = segments.at(-1)!;
  const folder = segments.slice(depth, -1).join('/');
  const isFile = (path: string): boolean => getKind(join(deployment.folder, path)) === 'file';
  // Without `rootDir`, an import from a sibling folder moves the root up.
  const parents = folder === '' ? [] : ['..', '../..'];
  const beside = segments.slice(0, Math.max(depth - 1, 0)).join('/');
  const mirrored = [...settings.roots, 'src', '.', ...parents, beside, `${beside}/src`]
    .flatMap((root) => [posix.join(cwd, root, folder), posix.join(cwd, root, folder, 'src')])
    .flatMap((parent) => [name, `${name}/index`].map((base) => posix.join(parent, base)))
    .flatMap((base) => ['ts', 'mts', 'cts'].map((end) => `${base}.${end}`))
    .filter((path) => !path.startsWith('../'));
  const entries = settings.entries.map((path) => posix.join(cwd, path)).filter(isFile);
  const named = entries.filter((path) => posix.parse(path).name === name);
  // A bundler may give its only entry any name.
  const only = entries.length === 1 && settings.names(name) ? entries : [];
  return [...named, ...only, ...mirrored].find(isFile);
}

interface BuildSettings {
  readonly outDirs: readonly string[];
  readonly roots: readonly string[];
  /** The files that a bundler starts from. */
  readonly entries: readonly string[];
  /** Whether the build gives an output this name. */
  readonly names: (name: string) => boolean;
}

/** Patterns suffice, because a candidate counts only if it exists. */
function readBuildSettings(deployment: Deployment, cwd: string): BuildSettings {
  const readAll = (pattern: RegExp): string =>
    deployment.files
      .filter((file) => posix.dirname(file) === cwd && pattern.test(posix.basename(file)))
      .map((file) => readOrEmpty(join(deployment.folder, file)).replace(/^\s*\/[/*].*/gm, ''))
      .join('\n');
  const configs = readAll(/^(?:tsconfig.*|nest-cli)\.json$/);
  const scripts = Object.entries(findOwner(deployment, cwd)?.manifest.scripts ?? {})
    .flatMap(([name, script]) => (BUILD_SCRIPT.test(name) ? script : []))
    .join('\n');
  const bundling = `${scripts}\n${readAll(BUNDLER_CONFIG)}`;
  const capture = (text: string, pattern: RegExp): string[] =>
    [...text.matchAll(pattern)].map(([, path]) => posix.join(path!, '.').replace(/\/$/, ''));
  return {
    outDirs: [
      ...capture(configs, /"outDir"\s*:\s*"(.*?)"/g),
      ...capture(scripts, /(?:--out-?dir|-d)[= ](\S+)/gi),
    ],
    roots: [
      ...capture(configs, /"(?:rootDir|sourceRoot|include)"\s*:[\s[]*"([^"*]*)/g),
      ...capture(scripts, /\b(?:swc|babel) ([\w./]\S*)/g),
    ],
    entries: [...new Set(bundling.match(TYPESCRIPT_PATH))].filter(
      (path) => !BUNDLER_CONFIG.test(posix.basename(path)),
    ),
    names: (name) => bundling.includes(name) || /\bncc build/.test(bundling),
  };
}

/** Returns a path relative to the project, with `/`. */
export function toProjectPath({ folder }: Deployment, path: string): string {
  return relative(folder, path).replaceAll('\\', '/') || '.';
}

/** Whether a build would create this file of the project. */
export function isBuildOutput({ folder }: Deployment, path: string): boolean {
  return (
    path.split('/').some((segment) => OUTPUT_FOLDER.test(segment) || segment === '.next') ||
    !existsSync(join(folder, posix.dirname(path)))
  );
}
