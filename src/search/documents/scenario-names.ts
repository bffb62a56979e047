import { join, resolve, sep } from 'node:path';

import wildcardMatch from 'wildcard-match';

import { findNearest, packagePath } from '../../util/index.ts';
import { PROJECT_SCENARIOS, listYamlFiles } from './yaml-files.ts';

/** A scenario file and the names that select it. */
export interface ScenarioEntry {
  /** The path, relative to the working directory if the file is inside it. */
  readonly file: string;
  /** For example `showcase`, for scenarios/raft/showcase.yaml. */
  readonly name: string;
  /** For example `raft/showcase`. */
  readonly qualifiedName: string;
}

/** The directory of the scenarios that come with the package. */
export const BUNDLED: string = packagePath('scenarios');

/**
 * Lists the files in the project's `scenarios/` directory, then the bundled ones that they do not
 * shadow.
 */
export function listScenarioFiles(): ScenarioEntry[] {
  const projectFolder = resolve(PROJECT_SCENARIOS);
  const roots = projectFolder === resolve(BUNDLED) ? [BUNDLED] : [projectFolder, BUNDLED];
  const here = join(process.cwd(), sep);
  const entries = new Map<string, ScenarioEntry>();
  for (const root of roots)
    for (const file of listYamlFiles(root)) {
      const below = file.slice(root.length + 1).replace(/\.ya?ml$/i, '');
      const qualifiedName = below.split(sep).join('/');
      if (!entries.has(qualifiedName))
        entries.set(qualifiedName, {
          file: file.startsWith(here) ? file.slice(here.length) : file,
          name: qualifiedName.split('/').at(-1)!,
          qualifiedName,
        });
    }
  return [...entries.values()];
}

/** The family of the standard suites. */
const CORE = 'core';

/**
 * Returns the scenarios that match a name (`showcase`, `raft/showcase`) or a pattern (`raft/*`).
 * `core` selects the standard suites, unless a scenario has that name.
 */
export function matchName(arg: string, known: readonly ScenarioEntry[]): ScenarioEntry[] {
  const isCore = arg === CORE && known.every(({ name }) => name !== CORE);
  const matches = compileNamePattern(isCore ? `${CORE}/*` : arg);
  return known.filter(({ name, qualifiedName }) => matches(name) || matches(qualifiedName));
}

/**
 * Only letters, digits and separators are allowed, which excludes patterns and paths of missing
 * files.
 */
const PARTIAL_NAME = /^[\p{L}\p{N}][\p{L}\p{N}/ _-]*$/u;
const MAX_CANDIDATES = 10;

/** Returns the scenarios whose names contain every word of `arg`, shortest name first. */
export function matchPartialName(arg: string, known: readonly ScenarioEntry[]): ScenarioEntry[] {
  if (!PARTIAL_NAME.test(arg)) return [];
  const splitWords = (name: string): string[] => name.toLowerCase().split(/[^\p{L}\p{N}]+/u);
  const queryWords = splitWords(arg);
  return known
    .filter(({ qualifiedName }) => {
      const words = new Set(splitWords(qualifiedName));
      return queryWords.every((word) => words.has(word));
    })
    .sort((a, b) => a.qualifiedName.length - b.qualifiedName.length);
}

/**
 * Returns the error message for a name that matches no scenario, or several where one is needed.
 */
export function describeMismatch(
  arg: string,
  matches: readonly ScenarioEntry[],
  known: readonly ScenarioEntry[],
): string {
  return matches.length === 0
    ? describeNotFound(arg, listNames(known))
    : describeAmbiguity(arg, matches);
}

function describeAmbiguity(arg: string, candidates: readonly ScenarioEntry[]): string {
  const shown = candidates.slice(0, MAX_CANDIDATES).map(({ qualifiedName }) => qualifiedName);
  const more = candidates.length - shown.length;
  const rest = more > 0 ? `\n  and ${more} more: splitbrain list "${arg}"` : '';
  return `"${arg}" matches ${candidates.length} scenarios; choose one:\n  ${shown.join('\n  ')}${rest}`;
}

function listNames(entries: readonly ScenarioEntry[]): string[] {
  return entries.flatMap(({ name, qualifiedName }) => [name, qualifiedName]);
}

/** Returns the error message for an unknown name, with the closest known name as a suggestion. */
export function describeNotFound(arg: string, words: readonly string[]): string {
  const nearest = findNearest(arg, words);
  const hint =
    nearest === null ? '`splitbrain list` shows all scenarios' : `did you mean "${nearest}"?`;
  return `no scenario, file or folder "${arg}": ${hint}`;
}

/** Returns a matcher for a name, in which `*` matches any text. */
export function compileNamePattern(pattern: string): (name: string) => boolean {
  return wildcardMatch(pattern, false);
}
