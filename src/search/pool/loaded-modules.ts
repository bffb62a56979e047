import { resolve } from 'node:path';

import type { ScenarioSource } from '../../scenario/index.ts';
import type { Omission } from '../documents/omission.ts';

/** Matches `queue.ts`, or `queue.ts:two-workers` to select one of the module's scenarios. */
export const MODULE_ARGUMENT: RegExp = /^(.+\.[cm]?[jt]sx?)(?::(.+))?$/;

/** A user's module, with the protocols and scenarios that it defines. */
export interface UserModule {
  /** The absolute path. */
  readonly file: string;
  readonly protocols: readonly string[];
  /** The scenarios, by name. */
  readonly scenarios: ReadonlyMap<string, ScenarioSource>;
  /**
   * Variants of the scenarios with a planted bug, by bug ID. They run only when requested by name.
   */
  readonly planted: ReadonlyMap<string, object>;
  /** The name of each exported simulation, by the name of its export. */
  readonly exports: ReadonlyMap<string, string>;
  /** The tests and hooks of the file that its scenarios do not run. */
  readonly omissions?: readonly Omission[];
}

// Modules and their protocols are loaded per thread. This registry is separate from the loader,
// because every command reads it but few load a module.
const loaded = new Map<string, UserModule>();

/** Lists the modules that this thread has loaded, so that its workers can load them too. */
export function listUserModules(): string[] {
  return [...loaded.keys()];
}

/** Returns undefined if the file has not been loaded. */
export function getUserModule(file: string): UserModule | undefined {
  return loaded.get(resolve(file));
}

export function registerUserModule(userModule: UserModule): void {
  loaded.set(userModule.file, userModule);
}

export function forgetUserModules(): void {
  loaded.clear();
}

/**
 * Resolves the part after the colon in `file:name` to a scenario or a planted bug. Scenario names
 * take precedence over exports, because printed commands and stored runs use them.
 */
export function resolveScenarioName(userModule: UserModule, selector: string): string | undefined {
  return userModule.scenarios.has(selector) || userModule.planted.has(selector)
    ? selector
    : userModule.exports.get(selector);
}

/** Returns the error message for a name that {@link resolveScenarioName} cannot resolve. */
export function describeUnknownScenario(
  userModule: UserModule,
  file: string,
  selector: string,
): string {
  const names = [...userModule.scenarios.keys(), ...userModule.planted.keys()];
  const aliases = [...userModule.exports.keys()].filter((name) => !names.includes(name));
  const exports =
    aliases.length === 0 ? '' : `; its exports are ${[...userModule.exports.keys()].join(', ')}`;
  return `${file} has no scenario "${selector}": it has ${names.join(', ')}${exports}`;
}

/**
 * Thrown for a user module that cannot be used. The message names the file, the problem and the
 * fix.
 */
export class ModuleError extends Error {
  constructor(file: string, problem: string) {
    super(`${file}: ${problem}`);
    this.name = 'ModuleError';
  }
}
