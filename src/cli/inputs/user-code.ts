import { relative, resolve } from 'node:path';

import {
  describeUnknownScenario,
  getUserModule,
  listUserModules,
  resolveScenarioName,
  type Omission,
  type UserModule,
} from '../../search/index.ts';
import { getProtocolFile, type Scenario, type ScenarioSource } from '../../scenario/index.ts';
import { MODULE_ARGUMENT } from './module-argument.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { printStderr } from '../io/output.ts';
import { RESOLVED_FOLDER } from '../runs/service-files.ts';

/** A scenario that a user's module exports. */
export interface ModuleScenario {
  /** The argument that selects it, which is also how output refers to it. */
  readonly file: string;
  readonly name: string;
}

/** Resolves `file` or `file:scenario` to a loaded module. Returns null if it is not one. */
function resolveModule(
  argument: string,
): { readonly loadedModule: UserModule; readonly file: string; readonly wanted?: string } | null {
  const [, file = argument, wanted] = MODULE_ARGUMENT.exec(argument) ?? [];
  const loadedModule = getUserModule(file);
  if (loadedModule === undefined) return null;
  return { loadedModule, file, ...(wanted === undefined ? {} : { wanted }) };
}

/**
 * Returns the scenarios that an argument selects from a loaded module, or null if it names no
 * module.
 */
export function selectModuleScenarios(argument: string): readonly ModuleScenario[] | null {
  const resolved = resolveModule(argument);
  if (resolved === null) return null;
  const { loadedModule, file, wanted } = resolved;
  const names = [...loadedModule.scenarios.keys()];
  if (names.length === 0)
    throw new CommandError(
      `${file} defines the protocol ${loadedModule.protocols.join(', ')} but no scenario: export \`scenarios = [{ name, protocol, ... }]\`, ` +
        `or pass a scenario file together with --protocol ${file}`,
      EXIT.nothingSelected,
    );
  if (wanted === undefined)
    return names.map((name) => ({ file: names.length === 1 ? file : `${file}:${name}`, name }));
  const name = resolveScenarioName(loadedModule, wanted);
  if (name === undefined)
    throw new CommandError(
      describeUnknownScenario(loadedModule, file, wanted),
      EXIT.nothingSelected,
    );
  const exported = loadedModule.exports.get(wanted) ?? name;
  if (exported !== name && !warned.has(argument)) {
    warned.add(argument);
    printStderr(
      `note: ${argument} selects the scenario named "${name}". For the export ${wanted}, use ${file}:${exported}`,
    );
  }
  return [{ file: `${file}:${name}`, name }];
}

/** Lists the tests and hooks that do not run, in the modules that the arguments select as a whole. */
export function listModuleOmissions(args: readonly string[]): Omission[] {
  return [...new Set(args.flatMap((argument) => getUserModule(argument)?.omissions ?? []))];
}

/** A command resolves an argument several times, but should warn about it only once. */
const warned = new Set<string>();

/** Lists the scenarios of all loaded modules, except the copies that `--set` generated. */
export function listModuleScenarios(): readonly ModuleScenario[] {
  return listUserModules()
    .map((file) => relative(process.cwd(), file))
    .filter((file) => !file.includes(RESOLVED_FOLDER) && getUserModule(file)!.scenarios.size > 0)
    .flatMap((file) => selectModuleScenarios(file)!);
}

/** Returns a scenario of a loaded module, or null if the argument names none. */
export function getModuleScenario(file: string): ScenarioSource | null {
  const resolved = resolveModule(file);
  if (resolved === null) return null;
  const { loadedModule, wanted } = resolved;
  const [only] = loadedModule.scenarios.values();
  if (wanted === undefined) return only ?? null;
  const name = resolveScenarioName(loadedModule, wanted) ?? wanted;
  return loadedModule.scenarios.get(name) ?? loadedModule.planted.get(name) ?? null;
}

/**
 * Returns the protocols of the module that an argument names. Any other argument is taken as a
 * protocol name.
 */
export function resolveProtocolNames(argument: string): readonly string[] {
  return resolveModule(argument)?.loadedModule.protocols ?? [argument];
}

/**
 * Returns the module that defines a scenario's protocol, as the relative path that run.json stores.
 */
export function listScenarioModules({ subject }: Pick<Scenario, 'subject'>): readonly string[] {
  const file = getProtocolFile(subject.name);
  return file === null ? [] : [relative(process.cwd(), file)];
}

/** The errors from loading a `protocolFile`, by the absolute path of the scenario file. */
const loadFailures = new Map<string, Error>();

/** Defers the error until the file is read, so that the other files of its folder still run. */
export function recordLoadFailure(scenarioFile: string, error: Error): void {
  loadFailures.set(resolve(scenarioFile), error);
}

export function throwLoadFailure(scenarioFile: string): void {
  const error = loadFailures.get(resolve(scenarioFile));
  if (error !== undefined) throw error;
}
