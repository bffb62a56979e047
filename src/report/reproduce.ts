// Overview: Turns the results of runs into output. `text/` formats a run for the terminal, `show/`
// and `diff/` inspect traces, `campaign/` summarizes searches, `export/` writes other tools'
// formats, and `html/` and `page/` build the HTML report. This file builds the command that
// reproduces a run, and `run-files.ts` saves a run to disk.

import { getProtocolFile, isSelfContained, type RunResult } from '../scenario/index.ts';
import { isInside, nodePath, packagePath, realPath } from '../util/index.ts';
import { formatReplayCommand, type CommandOptions, type RunSelector } from './replay-command.ts';

/**
 * Returns the command that reproduces this run in any checkout of the project. `options` are those
 * of `replay` that changed the run.
 */
export function reproduceCommand(
  { scenario: { name, file, subject }, seed, hash }: RunResult,
  options: CommandOptions = {},
  formatPath: PathFormatter = projectPath,
): string {
  return formatReplayCommand(
    { ...selectScenario(name, file, subject.name, formatPath), seed },
    hash,
    options,
  );
}

/** Selects a scenario without naming a file that a command derived from it. */
export function selectScenario(
  name: string,
  path: string | null,
  protocol: string,
  formatPath: PathFormatter = projectPath,
): RunSelector {
  const { file, overrides, swarm, strategy } = findOrigin(path);
  return {
    target: formatScenarioArgument(name, file, formatPath),
    swarm,
    strategy,
    set: overrides,
    protocol: findProtocolArgument(protocol, file, path, formatPath),
  };
}

/** The file that the user named, and the options that derived another scenario from it. */
export interface Origin extends Pick<RunSelector, 'swarm' | 'strategy'> {
  readonly file: string | null;
  /** The values of `--set`. */
  readonly overrides: readonly string[];
}

const origins = new Map<string | null, Origin>();

/**
 * Records how `copy` was derived. Commands then name the original and repeat the options, because
 * the copy does not exist on another machine.
 */
export function recordOrigin(copy: string, origin: Origin): void {
  origins.set(copy, origin);
}

export function findOrigin(file: string | null): Origin {
  return origins.get(file) ?? { file, overrides: [] };
}

/**
 * Like {@link reproduceCommand}, for files that are shared: it reveals no directories of this
 * machine.
 */
export function sharedReproduceCommand(result: RunResult): string {
  return reproduceCommand(result, {}, sharedPath);
}

/**
 * Returns the value of `--protocol` for a user-defined protocol. Returns undefined for a
 * built-in protocol, and for a scenario that is defined in the protocol's file or names it under
 * `protocolFile`.
 * @param copy The file that ran, which the command derives from `file` again.
 */
function findProtocolArgument(
  protocol: string,
  file: string | null,
  copy: string | null,
  formatPath: PathFormatter,
): string | undefined {
  const code = getProtocolFile(protocol);
  if (code === null) return undefined;
  const isFound =
    (file !== null && (isInFile(code, file) || isSelfContained(nodePath().resolve(file)))) ||
    (copy !== null && isInFile(code, copy));
  return isFound ? undefined : formatPath(code);
}

/**
 * Returns whether a scenario is defined in its protocol's file, as `seats.sim.ts:full` is in
 * `seats.sim.ts`.
 */
export function isInFile(code: string, scenarioFile: string): boolean {
  const file = nodePath().resolve(scenarioFile);
  return file === code || file.startsWith(`${code}:`);
}

/**
 * Returns the command-line argument for a scenario: the name of a bundled scenario, or else its
 * path.
 */
export function formatScenarioArgument(
  name: string,
  file: string | null,
  formatPath: PathFormatter = projectPath,
): string {
  if (file === null) return name;
  const paths = nodePath();
  const absolute = paths.resolve(file);
  const bundled = packagePath('scenarios/');
  if (!absolute.startsWith(bundled)) return formatPath(absolute);
  return paths
    .relative(bundled, absolute)
    .replace(/\.ya?ml$/i, '')
    .split(paths.sep)
    .join('/');
}

/**
 * Like {@link formatScenarioArgument}, for files that are shared: it reveals no directories of this
 * machine.
 */
export function formatSharedScenarioArgument(name: string, file: string | null): string {
  return formatScenarioArgument(name, file, sharedPath);
}

/** Formats an absolute path for display. */
export type PathFormatter = (path: string) => string;

/**
 * Returns the path relative to the working directory, so that a command works in every checkout of
 * the project.
 */
export function projectPath(file: string): string {
  const paths = nodePath();
  const path = paths.relative(process.cwd(), realPath(file)).split(paths.sep).join('/');
  return path.startsWith('-') ? `./${path}` : path;
}

/**
 * Like {@link projectPath}, but returns only the file name if the relative path would pass through
 * the root and reveal this machine's directories.
 */
export function sharedPath(file: string): string {
  const paths = nodePath();
  const cwd = process.cwd();
  const { root } = paths.parse(cwd);
  const top = paths.join(root, cwd.slice(root.length).split(paths.sep)[0]!);
  return isInside(top, realPath(file)) ? projectPath(file) : paths.basename(file);
}
