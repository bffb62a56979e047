// Overview: Implements `splitbrain init`: this file inspects the user's project, and the other two
// generate the example simulation or the service scenario.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

import { readTextFile } from '../../util/text/decode-text.ts';
import { TextError } from '../../util/text/text-stream.ts';
import { CommandError } from '../io/exit-codes.ts';
import { describeFileError } from '../io/file-error.ts';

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

const VERSIONS = z.record(z.string(), z.unknown()).default({});
const MANIFEST = z.object({
  type: z.string().default('commonjs'),
  scripts: z.record(z.string(), z.string()).default({}),
  dependencies: VERSIONS,
  devDependencies: VERSIONS,
  peerDependencies: VERSIONS,
});
type Manifest = z.infer<typeof MANIFEST>;

/** Patterns that detect each test runner in a package.json script. */
const RUNNER_PATTERNS: Readonly<Record<Runner, RegExp>> = {
  vitest: /\bvitest\b/,
  jest: /\bjest\b/,
  bun: /\bbun test\b/,
  'node-test': /\b(?:node|tsx)\b.* --test\b/,
};
/** Jest needs one of these packages to run TypeScript. */
const JEST_COMPILERS = ['ts-jest', '@swc/jest', '@babel/preset-typescript', 'esbuild-jest'];

/** @throws CommandError if package.json is unreadable or invalid. */
export function readProject(folder: string): Project {
  const manifest = readManifest(join(folder, 'package.json'));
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

function readManifest(file: string): Manifest | null {
  if (!existsSync(file)) return null;
  try {
    return MANIFEST.parse(JSON.parse(readTextFile(file)));
  } catch (error) {
    const problem =
      error instanceof z.ZodError
        ? error.issues
            .map(({ path, message }) => `${['package', ...path].join('.')}: ${message}`)
            .join('; ')
        : error instanceof TextError || error instanceof SyntaxError
          ? error.message
          : describeFileError(file, error);
    throw new CommandError(`${file}: ${problem}. Fix it, then try again.`);
  }
}

function detectRunner(
  folder: string,
  { scripts }: Manifest,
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
  { scripts }: Manifest,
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
