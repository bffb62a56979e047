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

/** A scenario inside a module of people's own. */
export interface OwnScenario {
  /** As the command line names it, and so does every text about it. */
  readonly file: string;
  readonly name: string;
}

/** The loaded module that a word of the command line means, and which of its scenarios; null: none. */
function moduleMeant(
  word: string,
): { readonly own: OwnModule; readonly file: string; readonly wanted?: string } | null {
  const [, file = word, wanted] = CODE_WORD.exec(word) ?? [];
  const own = ownModule(file);
  if (own === undefined) return null;
  return { own, file, ...(wanted === undefined ? {} : { wanted }) };
}

/** The scenarios of a module that was loaded; null: the word means no module. */
export function ownScenarios(word: string): readonly OwnScenario[] | null {
  const meant = moduleMeant(word);
  if (meant === null) return null;
  const { own, file, wanted } = meant;
  const names = [...own.scenarios.keys()];
  if (names.length === 0)
    throw new CommandError(
      `${file} adds the protocol ${own.protocols.join(', ')} and has no scenario: export \`scenarios = [{ name, protocol, ... }]\`, ` +
        `or name a scenario file and --protocol ${file}`,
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

/** A command resolves a word several times, and warns about it once. */
const warned = new Set<string>();

/** Those of all modules that were loaded, without what `--set` made of them. */
export function allOwnScenarios(): readonly OwnScenario[] {
  return ownFiles()
    .map((file) => relative(process.cwd(), file))
    .filter((file) => !file.startsWith(RESOLVED) && ownModule(file)!.scenarios.size > 0)
    .flatMap((file) => ownScenarios(file)!);
}

/** The text of a scenario inside a module; null: the file is no such thing. */
export function ownScenarioText(file: string): string | null {
  const meant = moduleMeant(file);
  if (meant === null) return null;
  const { own, wanted } = meant;
  const [only] = own.scenarios.values();
  if (wanted === undefined) return only ?? null;
  const name = resolveScenarioName(own, wanted) ?? wanted;
  return own.scenarios.get(name) ?? own.planted.get(name) ?? null;
}

/** The protocols of a module that a word means; the word itself where it means none. */
export function ownProtocols(word: string): readonly string[] {
  return moduleMeant(word)?.own.protocols ?? [word];
}

/** The module that a scenario's protocol came from, as a run folder keeps it. */
export function modulesOf({ protocol }: Scenario): readonly string[] {
  const file = fileOfProtocol(protocol.name);
  return file === null ? [] : [relative(process.cwd(), file)];
}

/** Why the `protocolFile` of a scenario file could not be loaded, by the scenario file's absolute path. */
const loadFailures = new Map<string, Error>();

/** Defers the error until the file is read, so that the other files of its folder still run. */
export function recordLoadFailure(scenarioFile: string, error: Error): void {
  loadFailures.set(resolve(scenarioFile), error);
}

export function throwLoadFailure(scenarioFile: string): void {
  const error = loadFailures.get(resolve(scenarioFile));
  if (error !== undefined) throw error;
}
