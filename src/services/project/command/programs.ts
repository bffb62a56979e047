import { basename, resolve } from 'node:path';

import type { CommandPlan } from '../../runtime/index.ts';
import { createNotFoundError, getKind, ProjectError } from '../files/index.ts';
import { DATABASE_TOOLS } from './database-tools.ts';
import { findBin, followBin, resolveExecutable } from './executables.ts';
import type { Invocation, Program } from './invocation.ts';
import { resolveNode } from './node-program.ts';
import { PACKAGE_MANAGERS } from './package-managers.ts';
import { SUCCESS } from './plans.ts';
import { SCRIPT_RUNNERS } from './script-runners.ts';
import { descend } from './shell.ts';
import { UTILITIES } from './utilities.ts';
import { WAIT_TOOLS } from './wait-tools.ts';

const PROGRAMS: ReadonlyMap<string, Program> = new Map(
  Object.entries({
    node: resolveNode,
    ...DATABASE_TOOLS,
    ...PACKAGE_MANAGERS,
    ...SCRIPT_RUNNERS,
    ...UTILITIES,
    ...WAIT_TOOLS,
  }),
);

/** Build steps write the project's files, so they belong before the simulation. */
const BUILD_STEP =
  /^(?:tsc|tsc-alias|tsup|tsdown|esbuild|swc|babel|webpack|rollup|(?:nest|next|nuxt|vite|remix|astro) build|prisma generate|(?:rimraf|rm -rf) (?:\.\/)?(?:dist|build)\/?)(?= |$)/;
/** Project scripts are often named like this, and only an address tells the well-known tool apart. */
const WAIT_SCRIPT = /^wait-for/;

const REJECTED: readonly (readonly [command: RegExp, problem: string, fix: string])[] = [
  [
    /^(?:concurrently|run-p|turbo|nx|lerna|supervisord|tsc-watch)(?= |$)/,
    'starts other processes, which a service cannot do',
    'Define one service for each program, with the command of that program.',
  ],
  [
    /^babel-node(?= |$)/,
    'compiles in a second process, which cannot be simulated',
    'Start the script with node -r @babel/register, or build it and start the output with node.',
  ],
  [
    /^prisma (?:migrate|db push)(?= |$)/,
    'needs a native program, which cannot be simulated',
    'Remove this step, and pass the SQL of the migrations to the server: postgres({ schema }).',
  ],
  [
    /^(?:bun|deno|python3?|java|ruby|php|go)(?= |$)/,
    'is not Node.js, so it cannot be simulated',
    'Start the program with node, or replace the service with an http() stub.',
  ],
];

/** Resolves a program and its arguments, as a shell would find and start it. */
export function resolveProgram([word, ...args]: readonly string[], outer: Invocation): CommandPlan {
  if (word === undefined) return SUCCESS;
  const invocation = descend(outer);
  const path = resolve(invocation.cwd, word);
  const name = basename(word);
  const isBin = /node_modules\/\.bin\/[^/]+$/.test(word);
  const isSystem = /^\/(?:usr\/)?(?:local\/)?s?bin\//.test(word);
  const isWaitTool =
    WAIT_SCRIPT.test(name) &&
    PROGRAMS.has(name) &&
    args.some((arg) => /:\d+$|^(?:-p|--port)/.test(arg));
  if (word.includes('/') && !word.startsWith('@') && !isBin && !isSystem && !isWaitTool) {
    if (getKind(path) !== 'file')
      throw createNotFoundError(path, 'Correct the path, or set `cwd`.');
    return resolveExecutable(path, args, invocation);
  }
  const command = [name, ...args].join(' ');
  const [step] = BUILD_STEP.exec(command) ?? [];
  if (step !== undefined) {
    invocation.skipped.add(step);
    return SUCCESS;
  }
  for (const [pattern, problem, fix] of REJECTED) {
    const [found] = pattern.exec(command) ?? [];
    if (found !== undefined) throw new ProjectError(`"${found}" ${problem}`, fix);
  }
  const program = PROGRAMS.get(name);
  if (program !== undefined) return program(args, invocation);
  const file =
    isBin && getKind(path) === 'file'
      ? followBin(path)
      : findBin(isBin || isSystem ? name : word, invocation.cwd);
  if (file !== null) return resolveExecutable(file, args, invocation);
  throw new ProjectError(
    `"${word}" is not a supported command, and no installed package provides it`,
    getKind(path) === 'file'
      ? `To run that file, write ${/\.[cm]?[jt]s$/.test(word) ? 'node ' : './'}${word}.`
      : 'If it is an npm package, install it. Otherwise remove this step, or do its work in a Node.js script.',
  );
}
