import { fileOfProtocol, isSelfContained } from '../scenario/registry.ts';
import type { RunResult } from '../scenario/run/run-result.ts';
import { isInside, nodePath, realPath } from '../util/text/paths.ts';
import { packagePath } from '../util/package-paths.ts';
import { reproduceWords, shellWord } from './reproduce-words.ts';

/**
 * How to get this very run again from the working directory: printed with every failure, always on one line. `without`: the
 * faults that were left out of it.
 */
export function reproduceCommand(
  result: RunResult,
  without: readonly string[] = [],
  written: PathStyle = projectPath,
): string {
  const { name, file, protocol } = result.scenario;
  const word = scenarioWord(name, file, written);
  return (
    reproduceWords(word, result.seed, without, result.hash) +
    protocolOption(protocol.name, file, written)
  );
}

/** As {@link reproduceCommand} in a file for others, who run it where the scenario lies in the same place. */
export function sharedReproduceCommand(result: RunResult): string {
  return reproduceCommand(result, [], sharedPath);
}

/**
 * What a command needs besides the scenario when its protocol is people's own: where that is. Empty for shipped protocols, and
 * for a scenario that is in that file or names it under `protocolFile`.
 */
export function protocolOption(
  protocol: string,
  file: string | null,
  written: PathStyle = projectPath,
): string {
  const code = fileOfProtocol(protocol);
  if (code === null) return '';
  if (file !== null && (isInFile(code, file) || isSelfContained(nodePath().resolve(file))))
    return '';
  return ` --protocol ${shellWord(written(code))}`;
}

/** Whether a scenario stands in the file of its protocol's code: `seats.sim.ts:full` stands in `seats.sim.ts`. */
export function isInFile(code: string, scenarioFile: string): boolean {
  const file = nodePath().resolve(scenarioFile);
  return file === code || file.startsWith(`${code}:`);
}

/** How to get a run again whose schedule stands in its folder. */
export function reproduceFolderCommand(folder: string): string {
  return `npx splitbrain replay ${shellWord(projectPath(folder))}`;
}

/** How a command names a scenario: those of the package by their name, others by their path. */
export function scenarioWord(
  name: string,
  file: string | null,
  written: PathStyle = projectPath,
): string {
  if (file === null) return name;
  const paths = nodePath();
  const whole = paths.resolve(file);
  const bundled = packagePath('scenarios/');
  if (!whole.startsWith(bundled)) return written(whole);
  return paths
    .relative(bundled, whole)
    .replace(/\.ya?ml$/i, '')
    .split(paths.sep)
    .join('/');
}

/** As {@link scenarioWord} in a file for others: it holds no path of this machine. */
export function sharedScenarioWord(name: string, file: string | null): string {
  return scenarioWord(name, file, sharedPath);
}

/** How a line writes the path of a file, given whole. */
export type PathStyle = (path: string) => string;

/** Relative to the working directory, so that a command works in every checkout of the project. */
export function projectPath(file: string): string {
  const paths = nodePath();
  const path = paths.relative(process.cwd(), realPath(file)).split(paths.sep).join('/');
  return path.startsWith('-') ? `./${path}` : path;
}

/** As {@link projectPath}, but only the name where the path would climb to the root and so reveal this machine's directories. */
export function sharedPath(file: string): string {
  const paths = nodePath();
  const cwd = process.cwd();
  const { root } = paths.parse(cwd);
  const top = paths.join(root, cwd.slice(root.length).split(paths.sep)[0]!);
  return isInside(top, realPath(file)) ? projectPath(file) : paths.basename(file);
}
