import { existsSync, statSync } from 'node:fs';
import { resolve, sep } from 'node:path';

import {
  BUNDLED,
  describeMismatch,
  listScenarioFiles,
  matchName,
  matchPartialName,
  type ScenarioEntry,
} from '../../search/documents/scenario-names.ts';
import { compileScenario } from '../../scenario/compile/compile.ts';
import { PROTOCOLS } from '../../scenario/registry.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { ScenarioError } from '../../scenario/spec/scenario-error.ts';
import { hasServices } from '../../scenario/compile/has-services.ts';
import { simulationOfFile } from '../../scenario/compile/service-file.ts';
import { readTextFile } from '../../util/text/decode-text.ts';
import { TextError } from '../../util/text/text-stream.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { fileProblem } from '../io/file-error.ts';
import { allOwnScenarios, ownScenarios, ownScenarioText, throwLoadFailure } from './own-code.ts';
import { refuseResults } from './result-file.ts';
import { yamlFiles } from '../runs/service-files.ts';

export type { ScenarioEntry };

/** Whether a scenario came with the package: what its file declares is held to by our tests, and no matter of the user's. */
export const isBundled = (file: string): boolean =>
  resolve(file).startsWith(resolve(BUNDLED) + sep);

/** The scenarios below `scenarios/` of the working directory and those that came with the package, by family and name. */
export function allScenarios(): ScenarioEntry[] {
  const entries = new Map(listScenarioFiles().map((entry) => [entry.qualifiedName, entry]));
  // Those with services were loaded as modules, too.
  const found = new Set([...entries.values()].map(({ file }) => file));
  for (const { file, name } of allOwnScenarios())
    if (!found.has(file)) entries.set(file, { file, name, qualifiedName: name });
  return [...entries.values()].sort((a, b) =>
    a.qualifiedName < b.qualifiedName ? -1 : a.qualifiedName > b.qualifiedName ? 1 : 0,
  );
}

/**
 * The scenario files that arguments mean: paths of files or folders, names (`showcase`, `raft/showcase`), patterns
 * (`raft/*`), or a part of a name (`herd`) where only one has it.
 * @throws CommandError (exit 4) for an argument that means none, or a part of several names.
 */
export function selectScenarios(args: readonly string[]): ScenarioEntry[] {
  const known = allScenarios();
  const selected = new Map<string, ScenarioEntry>();
  for (const arg of args) {
    const named = scenariosNamed(arg, known);
    const found = named.length > 0 ? named : matchPartialName(arg, known);
    if (named.length === 0 && found.length !== 1)
      throw new CommandError(describeMismatch(arg, found, known), EXIT.nothingSelected);
    for (const entry of found) selected.set(entry.file, entry);
  }
  return [...selected.values()];
}

/** The scenarios that a path, a name or a pattern means exactly; none is no mistake here. */
export function scenariosNamed(arg: string, known: readonly ScenarioEntry[]): ScenarioEntry[] {
  const own = ownScenarios(arg);
  if (own !== null) return own.map(({ file, name }) => ({ file, name, qualifiedName: name }));
  if (existsSync(arg)) {
    refuseResults(arg);
    const files = statSync(arg).isDirectory() ? yamlFiles(arg) : [arg];
    return files.map((file) => ({ file, name: file, qualifiedName: file }));
  }
  return matchName(arg, known);
}

/**
 * Reads and compiles a scenario file.
 * @throws ScenarioError for what is wrong in it, CommandError when it cannot be read.
 */
export function loadScenario(file: string): Scenario {
  const text = readText(file);
  // One with services was loaded as the module that it is, unless it cannot be: then this says why.
  if (hasServices(text)) {
    const { name } = simulationOfFile(text, file).scenario;
    const fix = 'give this one another name';
    const message = `another file here has the name "${name}"`;
    throw new ScenarioError(file, [{ line: 1, column: 1, path: 'name', message, fix }]);
  }
  return compileScenario(text, file, PROTOCOLS);
}

/** The text of any file that a command reads. @throws CommandError when it cannot be read, or is no text. */
export function readText(file: string): string {
  throwLoadFailure(file);
  const own = ownScenarioText(file);
  if (own !== null) return own;
  try {
    return readTextFile(file);
  } catch (error) {
    if (error instanceof TextError)
      throw new CommandError(
        `${file}:${error.line}: ${error.problem}; expected ${error.expected}. ${error.fix}`,
      );
    throw new CommandError(`cannot read ${file}: ${fileProblem(file, error)}`);
  }
}
