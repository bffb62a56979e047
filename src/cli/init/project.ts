// Overview: Implements `splitbrain init`. For a project with services, `project/inspect` finds what
// to run and which requests to send, and `generate/` writes the simulation. `service-files.ts`
// writes a scenario for a single file. For other projects, this file detects the test runner, and
// `example-files.ts` writes an example.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

import { readCheckedManifest, type CheckedManifest } from '../../services/project/index.ts';

export type Runner = 'vitest' | 'jest' | 'node-test' | 'bun';

/** The settings of a project that determine which test files `init` writes. */
export interface Project {
  readonly runner: Runner;
  readonly typescript: boolean;
  /** True if its `.js` files are ES modules. */
  readonly modules: boolean;
  /** All dependencies in its package.json, or null if it has no package.json. */
  readonly packages: readonly string[] | null;
}

/** Patterns that detect each test runner in a package.json script. */
const RUNNER_PATTERNS: Readonly<Record<Runner, RegExp>> = {
  vitest: /\bvitest\b/,
  jest: /\bjest\b/,
  bun: /\bbun test\b/,
  'node-test': /\b(?:node|tsx)\b.* --test\b/,
};
/** Jest needs one of these packages to run TypeScript. */
const JEST_COMPILERS = ['ts-jest', '@swc/jest', '@babel/preset-typescript', 'esbuild-jest'];

/** @throws ProjectError if package.json is unreadable or invalid. */
export function readProject(folder: string): Project {
  const manifest = readCheckedManifest(folder);
  if (manifest === null)
    return { runner: 'vitest', typescript: true, modules: true, packages: null };
  const { dependencies, devDependencies, peerDependencies } = manifest;
  const packages = Object.keys({ ...dependencies, ...devDependencies, ...peerDependencies });
  const runner = detectRunner(folder, manifest, packages);
  return {
    runner: runner ?? 'vitest',
    typescript: runner === null || supportsTypeScript(folder, runner, manifest, packages),
    modules: manifest.type === 'module',
    packages,
  };
}

function detectRunner(
  folder: string,
  { scripts }: CheckedManifest,
  packages: readonly string[],
): Runner | null {
  const runners = Object.keys(RUNNER_PATTERNS) as Runner[];
  for (const script of [scripts['test'] ?? '', Object.values(scripts).join('\n')]) {
    const detected = runners.find((runner) => RUNNER_PATTERNS[runner].test(script));
    if (detected !== undefined) return detected;
  }
  if (packages.includes('vitest')) return 'vitest';
  if (packages.includes('jest')) return 'jest';
  const hasBunFiles = ['bun.lock', 'bun.lockb', 'bunfig.toml'].some((name) =>
    existsSync(join(folder, name)),
  );
  return hasBunFiles || packages.includes('@types/bun') ? 'bun' : null;
}

function supportsTypeScript(
  folder: string,
  runner: Runner,
  { scripts }: CheckedManifest,
  packages: readonly string[],
): boolean {
  if (runner === 'jest') return JEST_COMPILERS.some((name) => packages.includes(name));
  if (runner === 'node-test')
    return /\btsx\b|strip-types|\.ts\b/.test(Object.values(scripts).join('\n'));
  return (
    packages.includes('typescript') ||
    existsSync(join(folder, 'tsconfig.json')) ||
    !hasJavaScript(folder)
  );
}

/** Returns true if the project has JavaScript sources. Configuration files do not count. */
function hasJavaScript(folder: string): boolean {
  return ['.', 'src', 'lib', 'test', 'tests']
    .map((name) => join(folder, name))
    .filter((path) => existsSync(path))
    .some((path) =>
      readdirSync(path).some((name) => /\.[cm]?jsx?$/.test(name) && !name.includes('.config.')),
    );
}
