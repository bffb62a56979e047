// Database tools that are native programs, or that only start another process.

import { dirname, join } from 'node:path';

import { programPath } from '../../../util/index.ts';
import { getKind, PROJECT_FILES, ProjectError, readJson, readText } from '../files/index.ts';
import { findBin } from './executables.ts';
import { checkOptions, parseOptions, type Program } from './invocation.ts';
import { startScript } from './node-program.ts';
import { resolveScript } from './shell.ts';

const resolveSqlite: Program = (args, invocation) => {
  const parsed = parseOptions(args, '');
  checkOptions('sqlite3', parsed, '-bail -batch');
  const [, ...steps] = parsed.operands;
  if (steps.length === 0 || steps.some((step) => /^\.(?!read )/.test(step)))
    throw new ProjectError(
      'sqlite3 is simulated only with SQL or `.read FILE` as its arguments',
      "Write it as: sqlite3 app.db '.read schema.sql'",
    );
  return startScript([], [programPath('sqlite3'), ...parsed.operands], invocation);
};

/** Resolves `prisma db seed` to the command that the project has configured for it. */
const resolvePrisma: Program = (args, invocation) => {
  if (args.join(' ') !== 'db seed')
    throw new ProjectError(
      `"prisma ${args.join(' ')}" needs a native program, which cannot be simulated`,
      'Remove this step.',
    );
  const { cwd } = invocation;
  const manifest: { readonly prisma?: { readonly seed?: string } } =
    readJson(join(cwd, 'package.json'), PROJECT_FILES) ?? {};
  const [configured] = ['ts', 'mts', 'js', 'mjs']
    .map((end) => join(cwd, `prisma.config.${end}`))
    .filter((file) => getKind(file) === 'file')
    .flatMap((file) => /\bseed:\s*(['"`])(.*?)\1/.exec(readText(file))?.[2] ?? []);
  const text = configured ?? manifest.prisma?.seed;
  if (text === undefined)
    throw new ProjectError(
      '"prisma db seed" has no seed command',
      'Set `migrations.seed` in prisma.config.ts, or name the seed script itself.',
    );
  return resolveScript({ text }, invocation);
};

/** TypeORM's wrappers only register a loader for TypeScript. */
const resolveTypeormWrapper: Program = (args, invocation) => {
  const cli = findBin('typeorm', invocation.cwd);
  return invocation.run(
    cli === null ? ['typeorm', ...args] : ['ts-node', join(dirname(cli), 'cli.js'), ...args],
    invocation,
  );
};

export const DATABASE_TOOLS: Readonly<Record<string, Program>> = {
  sqlite3: resolveSqlite,
  prisma: resolvePrisma,
  'typeorm-ts-node-commonjs': resolveTypeormWrapper,
  'typeorm-ts-node-esm': resolveTypeormWrapper,
};
