// The start options of a service in a scenario file, whose paths are relative to that file.

import { resolve } from 'node:path';

import type { Problems } from '../../scenario/spec/problems.ts';
import type { ProgramEntry } from '../spec/service-schema.ts';
import type { Path } from '../../util/index.ts';
import { ProjectError } from '../project/files/index.ts';
import { resolveCommand, type StartOptions } from '../project/index.ts';

/** Makes the paths absolute, and reports a command that cannot be simulated at its line. */
export function readStartOptions(
  written: ProgramEntry,
  folder: string,
  path: Path,
  problems: Problems,
): StartOptions {
  const { entry, command, cwd = hasCommand(written) ? '.' : undefined } = written;
  const options = resolveStartPaths({ ...written, cwd }, folder);
  try {
    if (entry === undefined && command === undefined)
      problems.add(path, 'nothing to start', 'add `entry` (a file) or `command`');
    else resolveCommand(options);
  } catch (error) {
    if (!(error instanceof ProjectError)) throw error;
    const variable = error.key === 'env' ? error.variable : undefined;
    problems.add([...path, error.key], error.problem, error.fix, variable);
  }
  return options;
}

/** A command starts in the scenario file's directory, and so does that of a health check. */
function hasCommand({ command, ready }: { command?: unknown; ready?: unknown }): boolean {
  return (command ?? (ready as { command?: unknown } | undefined)?.command) !== undefined;
}

/** Makes the paths absolute, without checking the command. */
export function resolveStartPaths(
  { entry, command, cwd, env = {}, envFile, argv }: ProgramEntry,
  folder: string,
): StartOptions {
  const texts = Object.entries(env).map(
    ([name, value]) => [name, value === null ? null : String(value)] as const,
  );
  return {
    entry,
    command,
    argv,
    cwd: cwd && resolve(folder, cwd),
    env: Object.fromEntries(texts),
    envFile: envFile && [envFile].flat().map((file) => resolve(folder, file)),
  };
}

/** Rewrites the paths for a copy of the file in another directory. */
export function relocateStartOptions(
  written: Readonly<Record<string, unknown>>,
  relocate: (path: unknown) => unknown,
  hasCompose: boolean,
): Record<string, unknown> {
  const moved: Record<string, unknown> =
    hasCommand(written) && !hasCompose
      ? { ...written, cwd: written['cwd'] ?? '.' }
      : { ...written };
  for (const key of ['entry', 'cwd', 'envFile'].filter((name) => name in moved)) {
    const value = moved[key];
    // A path to the new directory itself would be empty.
    moved[key] = Array.isArray(value)
      ? value.map(relocate)
      : relocate(value) === '' && value !== ''
        ? '.'
        : relocate(value);
  }
  return moved;
}
