import { relative, resolve } from 'node:path';

import {
  describeUnknownScenario,
  ownFiles,
  ownModule,
  resolveScenarioName,
  type OwnModule,
} from '../../search/pool/loaded-modules.ts';
import { fileOfProtocol } from '../../scenario/registry.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { CODE_WORD } from './code-word.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { tell } from '../io/output.ts';
import { RESOLVED } from '../runs/service-files.ts';

/** A scenario that a user's module exports. */
export interface OwnScenario {
  /** The argument that selects it, which is also how output refers to it. */
  readonly file: string;
  readonly name: string;
}

/** Resolves `file` or `file:scenario` to a loaded module. Returns null if it is not one. */
function moduleMeant(
  word: string,
): { readonly own: OwnModule; readonly file: string; readonly wanted?: string } | null {
  const [, file = word, wanted] = CODE_WORD.exec(word) ?? [];
  const own = ownModule(file);
  if (own === undefined) return null;
  return { own, file, ...(wanted === undefined ? {} : { wanted }) };
}

/**
 * Returns the scenarios that an argument selects from a loaded module, or null if it names no
 * module.
 */
export function ownScenarios(word: string): readonly OwnScenario[] | null {
  const meant = moduleMeant(word);
  if (meant === null) return null;
  const { own, file, wanted } = meant;
  const names = [...own.scenarios.keys()];
  if (names.length === 0)
    throw new CommandError(
      `${file} defines the protocol ${own.protocols.join(', ')} but no scenario: export \`scenarios = [{ name, protocol, ... }]\`, ` +
        `or pass a scenario file together with --protocol ${file}`,
      EXIT.nothingSelected,
    );
  if (wanted === undefined)
    return names.map((name) => ({ file: names.length === 1 ? file : `${file}:${name}`, name }));
  const name = resolveScenarioName(own, wanted);
  if (name === undefined)
    throw new CommandError(describeUnknownScenario(own, file, wanted), EXIT.nothingSelected);
  const exported = own.exports.get(wanted) ?? name;
  if (exported !== name && !warned.has(word)) {
    warned.add(word);
    tell(
      `note: ${word} selects the scenario named "${name}". For the export ${wanted}, use ${file}:${exported}`,
    );
  }
  return [{ file: `${file}:${name}`, name }];
}

/** A command resolves an argument several times, but should warn about it only once. */
const warned = new Set<string>();

/** Lists the scenarios of all loaded modules, except the copies that `--set` generated. */
export function allOwnScenarios(): readonly OwnScenario[] {
  return ownFiles()
    .map((file) => relative(process.cwd(), file))
    .filter((file) => !file.startsWith(RESOLVED) && ownModule(file)!.scenarios.size > 0)
    .flatMap((file) => ownScenarios(file)!);
}

/** Returns the text of a scenario in a loaded module, or null if the argument names none. */
export function ownScenarioText(file: string): string | null {
  const meant = moduleMeant(file);
  if (meant === null) return null;
  const { own, wanted } = meant;
  const [only] = own.scenarios.values();
  if (wanted === undefined) return only ?? null;
  const name = resolveScenarioName(own, wanted) ?? wanted;
  return own.scenarios.get(name) ?? own.planted.get(name) ?? null;
}

/**
 * Returns the protocols of the module that an argument names. Any other argument is taken as a
 * protocol name.
 */
export function ownProtocols(word: string): readonly string[] {
  return moduleMeant(word)?.own.protocols ?? [word];
}

/**
 * Returns the module that defines a scenario's protocol, as the relative path that run.json stores.
 */
export function modulesOf({ protocol }: Scenario): readonly string[] {
  const file = fileOfProtocol(protocol.name);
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
