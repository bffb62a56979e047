// Overview: Resolves the `command` of a service to a plan of Node.js processes, before any run.
// `shell.ts` evaluates shell syntax, `programs.ts` finds each program, `package-managers.ts` follows
// package scripts, and `node-program.ts` applies the flags of `node`. No real process is started.

import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import type { CommandPlan, NodeStart } from '../../runtime/index.ts';
import { addFolderSecrets, addPublicNames, describeValue } from '../../../util/index.ts';
import { annotateErrors, checkFolder, ProjectError, type CommandKey } from '../files/index.ts';
import { quoteWord, type Invocation, type Variables } from './invocation.ts';
import { createStart } from './node-program.ts';
import { isStartedByNode } from './package-starts.ts';
import { listProcesses } from './plans.ts';
import { resolveProgram } from './programs.ts';
import { resolveScript } from './shell.ts';
import { chooseEnvSyntax, readEnvFile } from './env-files.ts';

/** The options that say how a service is started. */
export interface StartOptions {
  /**
   * The entry file: a path relative to the working directory, or a `file:` URL. TypeScript needs no
   * build. A service has either `entry` or {@link command}.
   */
  readonly entry?: string | URL | undefined;
  /**
   * The command that starts the service, such as `npm start` or `node --env-file=.env server.js`.
   * A string is read as by `sh`. An array is a program and its arguments.
   */
  readonly command?: string | readonly string[] | undefined;
  /** The directory in which the service starts. Defaults to the working directory. */
  readonly cwd?: string | URL | undefined;
  /** Environment variables. The host's are not inherited. `null` removes a default, such as `NODE_ENV`. */
  readonly env?: Readonly<Record<string, string | null>> | undefined;
  /** Files of environment variables, such as `.env`. Later files win, and {@link env} wins over all. */
  readonly envFile?: string | URL | readonly (string | URL)[] | undefined;
  /** Arguments for the entry file, or further arguments for the command. */
  readonly argv?: readonly string[] | undefined;
}

export interface ResolvedCommand {
  readonly plan: CommandPlan;
  /** Every Node.js process that the command may start, in order. */
  readonly processes: readonly NodeStart[];
  /** The flags and variables that have no effect in a simulation. */
  readonly ignored: readonly string[];
  /** The build steps that are not run. */
  readonly skipped: readonly string[];
}

/** @throws ProjectError if the service cannot be started as written. */
export function resolveCommand(options: StartOptions): ResolvedCommand {
  const { cwd = '.', env = {}, envFile = [] } = options;
  const folder = atKey('cwd', () =>
    options.cwd === undefined ? process.cwd() : checkFolder(toPath(cwd)),
  );
  const fromFiles = atKey('envFile', () =>
    [envFile].flat().flatMap((file) => {
      const home = options.entry === undefined ? folder : dirname(toPath(options.entry));
      return Object.entries(readEnvFile(toPath(file), chooseEnvSyntax(home)));
    }),
  );
  const written = Object.entries<unknown>(env).filter(
    ([, value]) => value !== undefined && value !== null,
  );
  const invocation: Invocation = {
    cwd: folder,
    env: Object.fromEntries([
      ...fromFiles,
      ...written.map(([name, value]) => [name, String(value)]),
    ]) as Variables,
    unset: Object.keys(env).filter((name) => env[name] === null),
    depth: 0,
    ignored: new Set(),
    skipped: new Set(),
    run: resolveProgram,
  };
  addPublicNames([process.cwd(), folder]);
  addFolderSecrets(process.cwd());
  addFolderSecrets(folder);
  const plan = annotateErrors(
    () => createPlan(options, invocation),
    (error) => {
      if (error.variable === undefined) return;
      if (Object.hasOwn(env, error.variable))
        Object.assign(error, { key: 'env', place: undefined });
      else if (Object.hasOwn(invocation.env, error.variable))
        Object.assign(error, { key: 'envFile', place: undefined });
    },
  );
  const { ignored, skipped } = invocation;
  return { plan, processes: listProcesses(plan), ignored: [...ignored], skipped: [...skipped] };
}

function createPlan(
  { entry, command, argv = [] }: StartOptions,
  invocation: Invocation,
): CommandPlan {
  if (entry !== undefined && command !== undefined)
    throw new ProjectError('`entry` and `command` both say what to start', 'Remove one of them.');
  if (entry !== undefined) {
    const file = toPath(entry);
    const isCompiled = !isStartedByNode(file, invocation.cwd);
    return { kind: 'node', start: createStart(file, argv, [], invocation, { isCompiled }) };
  }
  const words: readonly unknown[] = [command].flat();
  if (!words.every((word) => typeof word === 'string') || words.join('').trim() === '')
    throw new ProjectError(
      `expected a command, got ${describeValue(command)}`,
      "Write a string such as 'npm start', or an array of strings.",
    );
  const plan =
    typeof command === 'string'
      ? resolveScript(
          { text: [command.replaceAll('\r\n', '\n').trimEnd(), ...argv.map(quoteWord)].join(' ') },
          invocation,
        )
      : resolveProgram([...words, ...argv], invocation);
  if (invocation.skipped.size > 0 && listProcesses(plan).length === 0)
    throw new ProjectError(
      `the command only builds the project (${[...invocation.skipped].join(', ')})`,
      'Build before the simulation, and use the command that starts the result.',
    );
  return plan;
}

function atKey<T>(key: CommandKey, work: () => T): T {
  return annotateErrors(work, (error) => {
    error.key = key;
  });
}

function toPath(path: unknown): string {
  if (path instanceof URL) return fileURLToPath(path);
  if (typeof path === 'string' && path !== '') return resolve(path);
  throw new ProjectError(
    `expected a path, got ${describeValue(path)}`,
    'Write a string or a file URL.',
  );
}
