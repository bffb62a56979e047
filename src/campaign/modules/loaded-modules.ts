import { resolve } from 'node:path';

/** A module of people's own: the protocols that it adds, and scenarios for them. */
export interface OwnModule {
  /** Its whole path. */
  readonly file: string;
  readonly protocols: readonly string[];
  /** Texts of scenario files, by the scenarios' names. */
  readonly scenarios: ReadonlyMap<string, string>;
  /** The same simulations with a bug planted, by the bugs' ids: run only when asked for. */
  readonly planted: ReadonlyMap<string, string>;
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
