import { resolve } from 'node:path';

/** Matches `queue.ts`, or `queue.ts:two-workers` to select one of the module's scenarios. */
export const CODE_WORD: RegExp = /^(.+\.[cm]?[jt]sx?)(?::(.+))?$/;

/** A user's module, with the protocols and scenarios that it defines. */
export interface OwnModule {
  /** The absolute path. */
  readonly file: string;
  readonly protocols: readonly string[];
  /** The text of each scenario, by name. */
  readonly scenarios: ReadonlyMap<string, string>;
  /**
   * Variants of the scenarios with a planted bug, by bug ID. They run only when requested by name.
   */
  readonly planted: ReadonlyMap<string, string>;
  /** The name of each exported simulation, by the name of its export. */
  readonly exports: ReadonlyMap<string, string>;
}

// Modules and their protocols are loaded per thread. This registry is separate from the loader,
// because every command reads it but few load a module.
const loaded = new Map<string, OwnModule>();

/** Lists the modules that this thread has loaded, so that its workers can load them too. */
export function ownFiles(): string[] {
  return [...loaded.keys()];
}

/** Returns undefined if the file has not been loaded. */
export function ownModule(file: string): OwnModule | undefined {
  return loaded.get(resolve(file));
}

export function addOwnModule(own: OwnModule): void {
  loaded.set(own.file, own);
}

/**
 * Resolves the part after the colon in `file:name` to a scenario or a planted bug. Scenario names
 * take precedence over exports, because printed commands and stored runs use them.
 */
export function resolveScenarioName(own: OwnModule, word: string): string | undefined {
  return own.scenarios.has(word) || own.planted.has(word) ? word : own.exports.get(word);
}

/** Returns the error message for a name that {@link resolveScenarioName} cannot resolve. */
export function describeUnknownScenario(own: OwnModule, file: string, word: string): string {
  const names = [...own.scenarios.keys(), ...own.planted.keys()];
  const aliases = [...own.exports.keys()].filter((name) => !names.includes(name));
  const exports =
    aliases.length === 0 ? '' : `; its exports are ${[...own.exports.keys()].join(', ')}`;
  return `${file} has no scenario "${word}": it has ${names.join(', ')}${exports}`;
}
