// Overview: Resolves command-line arguments to scenario files, user modules, corpus entries and
// saved results.

import { existsSync, statSync } from 'node:fs';
import { resolve, sep } from 'node:path';

import { stringify } from 'yaml';

import {
  BUNDLED,
  describeMismatch,
  listScenarioFiles,
  matchName,
  matchPartialName,
  type ScenarioEntry,
} from '../../search/index.ts';
import {
  compileSource,
  hasServices,
  PROTOCOLS,
  toRunSubject,
  type Scenario,
  type ScenarioSource,
} from '../../scenario/index.ts';
import {
  describeFileError,
  formatProblem,
  readTextFile,
  ScenarioError,
  TextError,
} from '../../util/index.ts';
import { upgradeCorpusScenario } from '../../upgrade/index.ts';
import { findImpliedWeakenings } from './implied-weakenings.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { printStderr } from '../io/output.ts';
import {
  listModuleScenarios,
  selectModuleScenarios,
  getModuleScenario,
  throwLoadFailure,
} from './user-code.ts';
import { suiteReplacements } from './protocol-option.ts';
import { rejectResultFile } from './result-file.ts';
import { listYamlFiles } from '../runs/service-files.ts';
import { getServicesFiles } from './module-loader.ts';

export type { ScenarioEntry };

/**
 * Returns true for a scenario that ships with the package. Our tests cover those, so users see no
 * warnings about them.
 */
export const isBundled = (file: string): boolean =>
  resolve(file).startsWith(resolve(BUNDLED) + sep);

/**
 * Lists the project's scenarios in `scenarios/` and the bundled ones, sorted by family and name.
 */
export function listAllScenarios(): ScenarioEntry[] {
  const entries = new Map(listScenarioFiles().map((entry) => [entry.qualifiedName, entry]));
  // Scenario files with services are also loaded as modules, so skip the duplicates.
  const found = new Set([...entries.values()].map(({ file }) => file));
  for (const { file, name } of listModuleScenarios())
    if (!found.has(file)) entries.set(file, { file, name, qualifiedName: name });
  return [...entries.values()].sort((a, b) =>
    a.qualifiedName < b.qualifiedName ? -1 : a.qualifiedName > b.qualifiedName ? 1 : 0,
  );
}

/**
 * Resolves arguments to scenarios. An argument is a file, a folder, a name (`showcase`,
 * `raft/showcase`), a pattern (`raft/*`), or an unambiguous part of a name (`herd`).
 * @throws CommandError (exit code 4) if an argument matches nothing, or is part of several names.
 */
export function selectScenarios(args: readonly string[]): ScenarioEntry[] {
  const known = listAllScenarios();
  const selected = new Map<string, ScenarioEntry>();
  for (const arg of args) {
    const named = matchScenarios(arg, known);
    const found = named.length > 0 ? named : matchPartialName(arg, known);
    if (named.length === 0 && found.length !== 1)
      throw new CommandError(describeMismatch(arg, found, known), EXIT.nothingSelected);
    for (const entry of found) selected.set(entry.file, entry);
  }
  return [...selected.values()];
}

/** Returns the scenarios that a path, name or pattern matches exactly. The result may be empty. */
export function matchScenarios(arg: string, known: readonly ScenarioEntry[]): ScenarioEntry[] {
  const replacements = suiteReplacements.get(arg);
  if (replacements !== undefined) return replacements.flatMap((one) => matchScenarios(one, known));
  const fromModule = selectModuleScenarios(arg);
  if (fromModule !== null)
    return fromModule.map(({ file, name }) => ({ file, name, qualifiedName: name }));
  if (existsSync(arg)) {
    rejectResultFile(arg);
    const files = statSync(arg).isDirectory() ? listYamlFiles(arg) : [arg];
    // A project may have a source folder with the name of a suite, such as `core`.
    if (files.length > 0) return files.map((file) => ({ file, name: file, qualifiedName: file }));
  }
  return matchName(arg, known);
}

/**
 * Reads and compiles a scenario file.
 * @throws ScenarioError if it is invalid, or CommandError if it is unreadable.
 */
export function loadScenario(file: string): Scenario {
  const source = readSource(file);
  // A file with services should already be loaded as a module. If it is not, report why.
  if (typeof source === 'string' && hasServices(source)) {
    const { name } = getServicesFiles().compileServicesFile(source, file).scenario;
    const fix = 'rename this scenario';
    const message = `another file in this project already uses the name "${name}"`;
    throw new ScenarioError(file, [{ line: 1, column: 1, path: 'name', message, fix }]);
  }
  return compileSource(source, file, PROTOCOLS).scenario;
}

/** Prints the compiler's warnings about a scenario of the user, such as a key without effect. */
export function printWarnings({ file, warnings = [] }: Scenario): void {
  if (isBundled(file!)) return;
  for (const warning of warnings) printStderr(`warning: ${formatProblem(file!, warning)}`);
}

/** Like {@link readSource}, but formats data as YAML, for run folders and reports. */
export function readText(file: string): string {
  const source = readSource(file);
  return typeof source === 'string' ? source : stringify(source);
}

/**
 * Reads an input file of any command, or the scenario that the argument selects from a module.
 * @throws CommandError if it is unreadable or is not text.
 */
export function readSource(file: string): ScenarioSource {
  throwLoadFailure(file);
  const fromModule = getModuleScenario(file);
  if (fromModule !== null) return fromModule;
  const text = readFile(file);
  const entry = readCorpusEntry(file);
  return entry === undefined
    ? text
    : upgradeCorpusScenario(text, entry, hasClients, findImpliedWeakenings);
}

/** Returns false for services and nodes that send their own requests. Their code must be loaded. */
export function hasClients(protocol: string): boolean {
  return !Object.hasOwn(PROTOCOLS, protocol) || !toRunSubject(PROTOCOLS[protocol]!).selfDriven;
}

/** Returns the data of the `.expect.json` next to a scenario file, if there is a valid one. */
function readCorpusEntry(scenarioFile: string): unknown {
  const file = scenarioFile.replace(/\.yaml$/, '.expect.json');
  if (file === scenarioFile || !existsSync(file)) return undefined;
  try {
    return JSON.parse(readTextFile(file));
  } catch {
    return undefined; // The command that needs the entry reports the error.
  }
}

function readFile(file: string): string {
  try {
    return readTextFile(file);
  } catch (error) {
    if (error instanceof TextError)
      throw new CommandError(
        `${file}:${error.line}: ${error.problem}; expected ${error.expected}. ${error.fix}`,
      );
    throw new CommandError(`cannot read ${file}: ${describeFileError(file, error)}`);
  }
}
