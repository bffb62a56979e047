import { resolve } from 'node:path';

/** `queue.ts`, or `queue.ts:two-workers` for one scenario of several. */
export const CODE_WORD: RegExp = /^(.+\.[cm]?[jt]sx?)(?::(.+))?$/;

/** A module of people's own: the protocols that it adds, and scenarios for them. */
export interface OwnModule {
  /** Its whole path. */
  readonly file: string;
  readonly protocols: readonly string[];
  /** Texts of scenario files, by the scenarios' names. */
  readonly scenarios: ReadonlyMap<string, string>;
  /** The same simulations with a bug planted, by the bugs' ids: run only when asked for. */
  readonly planted: ReadonlyMap<string, string>;
  /** The name of each exported simulation, by the name of its export. */
  readonly exports: ReadonlyMap<string, string>;
}

// Imported modules belong to the thread, and so do the protocols that they added. Every command asks for them, and few load any.
const loaded = new Map<string, OwnModule>();

/** What this thread has loaded, for the threads that it starts. */
export function ownFiles(): string[] {
  return [...loaded.keys()];
}

/** The module that a file is; undefined: it was not loaded. */
export function ownModule(file: string): OwnModule | undefined {
  return loaded.get(resolve(file));
}

export function addOwnModule(own: OwnModule): void {
  loaded.set(own.file, own);
}

/**
 * Resolves the word after the colon in `file:word` to the name of a scenario or a planted bug. Names take precedence over exports, because
 * printed commands and stored runs use them.
 */
export function resolveScenarioName(own: OwnModule, word: string): string | undefined {
  return own.scenarios.has(word) || own.planted.has(word) ? word : own.exports.get(word);
}

/** The message for a word that {@link resolveScenarioName} does not know. */
export function describeUnknownScenario(own: OwnModule, file: string, word: string): string {
  const names = [...own.scenarios.keys(), ...own.planted.keys()];
  const aliases = [...own.exports.keys()].filter((name) => !names.includes(name));
  const exports =
    aliases.length === 0 ? '' : `; its exports are ${[...own.exports.keys()].join(', ')}`;
  return `${file} has no scenario "${word}": it has ${names.join(', ')}${exports}`;
}
