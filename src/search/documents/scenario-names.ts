import { join, resolve, sep } from 'node:path';

import { nearestWord } from '../../util/nearest.ts';
import { packagePath } from '../../util/package-paths.ts';
import { OWN_SCENARIOS, yamlFiles } from './yaml-files.ts';

/** A scenario file and the names it answers to. */
export interface ScenarioEntry {
  /** As printed and as compiled: relative to the working directory when below it. */
  readonly file: string;
  /** `showcase` for scenarios/raft/showcase.yaml. */
  readonly name: string;
  /** `raft/showcase`. */
  readonly qualifiedName: string;
}

/** The directory of the scenarios that come with the package. */
export const BUNDLED: string = packagePath('scenarios');

/** The files in the project's `scenarios/` directory, then the bundled ones that they do not shadow. */
export function listScenarioFiles(): ScenarioEntry[] {
  const own = resolve(OWN_SCENARIOS);
  const roots = own === resolve(BUNDLED) ? [BUNDLED] : [own, BUNDLED];
  const here = join(process.cwd(), sep);
  const entries = new Map<string, ScenarioEntry>();
  for (const root of roots)
    for (const file of yamlFiles(root)) {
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

/** The scenarios with this name (`showcase`, `raft/showcase`), or whose names match this pattern (`raft/*`). */
export function matchName(arg: string, known: readonly ScenarioEntry[]): ScenarioEntry[] {
  const isMeant = namePattern(arg);
  return known.filter(({ name, qualifiedName }) => isMeant(name) || isMeant(qualifiedName));
}

/** Letters, digits and what joins them: neither a pattern nor the path of a file that is missing. */
const SHORTER_NAME = /^[\p{L}\p{N}][\p{L}\p{N}/ _-]*$/u;
const MAX_CANDIDATES = 10;

/** Scenarios with all words of `arg` in their name, the shortest name first. */
export function matchPartialName(arg: string, known: readonly ScenarioEntry[]): ScenarioEntry[] {
  if (!SHORTER_NAME.test(arg)) return [];
  const wordsOf = (name: string): string[] => name.toLowerCase().split(/[^\p{L}\p{N}]+/u);
  const asked = wordsOf(arg);
  return known
    .filter(({ qualifiedName }) => {
      const words = new Set(wordsOf(qualifiedName));
      return asked.every((word) => words.has(word));
    })
    .sort((a, b) => a.qualifiedName.length - b.qualifiedName.length);
}

/** The error message for a name that matches no scenario, or several where one is needed. */
export function describeMismatch(
  arg: string,
  matches: readonly ScenarioEntry[],
  known: readonly ScenarioEntry[],
): string {
  return matches.length === 0 ? nothingFound(arg, namesOf(known)) : severalFound(arg, matches);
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

/** Whether a name is the one asked for; `*` in the pattern stands for anything. */
export function namePattern(pattern: string): (name: string) => boolean {
  if (!pattern.includes('*')) return (name) => name === pattern;
  const parts = pattern.split('*').map((part) => part.replace(/[.+?^${}()|[\]\\]/g, '\\$&'));
  const expression = new RegExp(`^${parts.join('.*')}$`);
  return (name) => expression.test(name);
}
