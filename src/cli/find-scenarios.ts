import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

import { compileScenario } from '../scenario/compile.ts';
import { nearestWord } from '../protocols/nearest.ts';
import { PROTOCOLS } from '../scenario/registry.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { ScenarioError } from '../scenario/scenario-error.ts';
import { hasServices } from '../scenario/has-services.ts';
import { simulationOfFile } from '../scenario/service-file.ts';
import { readTextFile } from '../text/decode-text.ts';
import { TextError } from '../text/text-error.ts';
import { CommandError, EXIT } from './exit-codes.ts';
import { fileProblem } from './file-error.ts';
import { namePattern } from './name-pattern.ts';
import { allOwnScenarios, ownScenarios, ownScenarioText, throwLoadFailure } from './own-code.ts';
import { refuseResults } from './result-file.ts';
import { OWN_SCENARIOS, yamlFiles } from './service-files.ts';

/** A scenario file and the names it answers to. */
export interface ScenarioEntry {
  /** As printed and as compiled: relative to the working directory when below it. */
  readonly file: string;
  /** `showcase` for scenarios/raft/showcase.yaml. */
  readonly name: string;
  /** `raft/showcase`. */
  readonly qualifiedName: string;
}

const BUNDLED = join(dirname(fileURLToPath(import.meta.url)), '..', '..', 'scenarios');

/** Whether a scenario came with the package: what its file declares is held to by our tests, and no matter of the user's. */
export const isBundled = (file: string): boolean =>
  resolve(file).startsWith(resolve(BUNDLED) + sep);

/** The scenarios below `scenarios/` of the working directory and those that came with the package, by family and name. */
export function allScenarios(): ScenarioEntry[] {
  const own = resolve(OWN_SCENARIOS);
  const roots = own === resolve(BUNDLED) ? [BUNDLED] : [own, BUNDLED];
  const here = join(process.cwd(), sep);
  const entries = new Map<string, ScenarioEntry>();
  for (const root of roots)
    for (const file of yamlFiles(root)) {
      const below = file.slice(root.length + 1).replace(/\.ya?ml$/, '');
      const qualifiedName = below.split(sep).join('/');
      if (!entries.has(qualifiedName))
        entries.set(qualifiedName, {
          file: file.startsWith(here) ? file.slice(here.length) : file,
          name: qualifiedName.split('/').at(-1)!,
          qualifiedName,
        });
    }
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
    const found = named.length > 0 ? named : [byShorterName(arg, known)];
    for (const entry of found) selected.set(entry.file, entry);
  }
  return [...selected.values()];
}

/** The one scenario whose name has the words of `arg`. @throws CommandError (exit 4) for none and for several. */
function byShorterName(arg: string, known: readonly ScenarioEntry[]): ScenarioEntry {
  const candidates = SHORTER_NAME.test(arg) ? withWords(arg, known) : [];
  if (candidates.length === 1) return candidates[0]!;
  throw new CommandError(
    candidates.length === 0 ? nothingFound(arg, namesOf(known)) : severalFound(arg, candidates),
    EXIT.nothingSelected,
  );
}

/** Letters, digits and what joins them: neither a pattern nor the path of a file that is missing. */
const SHORTER_NAME = /^[\p{L}\p{N}][\p{L}\p{N}/ _-]*$/u;
const MAX_CANDIDATES = 10;

/** Scenarios with all words of `arg` in their name, the shortest name first. */
function withWords(arg: string, known: readonly ScenarioEntry[]): ScenarioEntry[] {
  const wordsOf = (name: string): string[] => name.toLowerCase().split(/[^\p{L}\p{N}]+/u);
  const asked = wordsOf(arg);
  return known
    .filter(({ qualifiedName }) => {
      const words = new Set(wordsOf(qualifiedName));
      return asked.every((word) => words.has(word));
    })
    .sort((a, b) => a.qualifiedName.length - b.qualifiedName.length);
}

function severalFound(arg: string, candidates: readonly ScenarioEntry[]): string {
  const shown = candidates.slice(0, MAX_CANDIDATES).map(({ qualifiedName }) => qualifiedName);
  const more = candidates.length - shown.length;
  const rest = more > 0 ? `\n  and ${more} more: splitbrain list "${arg}"` : '';
  return `"${arg}" is part of ${candidates.length} names; say which:\n  ${shown.join('\n  ')}${rest}`;
}

function namesOf(entries: readonly ScenarioEntry[]): string[] {
  return entries.flatMap(({ name, qualifiedName }) => [name, qualifiedName]);
}

/** That an argument means nothing, and which of the words that do was nearest to it. */
export function nothingFound(arg: string, words: readonly string[]): string {
  const nearest = nearestWord(arg, words);
  const hint =
    nearest === null ? '`splitbrain list` shows all there are' : `did you mean "${nearest}"?`;
  return `no scenario, file or folder "${arg}": ${hint}`;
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
  const isMeant = namePattern(arg);
  return known.filter(({ name, qualifiedName }) => isMeant(name) || isMeant(qualifiedName));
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
