import type { TracingChannel } from 'node:diagnostics_channel';

import type { ModuleVariable } from './module-variables.ts';
import type { SourceUnit } from './source-unit.ts';

/** Makes the run inconclusive, and throws. */
export type Reject = (feature: string, advice: string) => never;

/** How a process treats TypeScript. Loading a package such as tsx changes it. */
export interface TypeScriptRules {
  /** If false, only the types are stripped, and imports are resolved as in Node.js. */
  isCompiled: boolean;
}

/** The `module` object that CommonJS code sees. */
export interface CommonJsModule {
  id: string;
  path: string;
  exports: unknown;
  filename: string | null;
  loaded: boolean;
  children: CommonJsModule[];
  paths: string[];
  parent: CommonJsModule | null | undefined;
  require(specifier: string): unknown;
}

/** The interface that the CommonJS loader exposes to the ES module loader. */
export interface CommonJsSide {
  /** Loads a file as `require` does, or returns the cached module. */
  load(path: string): CommonJsModule;
  resolve(specifier: string, from: string): string;
  builtin(name: string): unknown;
}

/**
 * Observes the loading of installed packages, so that their load-time side effects can be replayed
 * in a reused process. `request` is called for a file that may already be loaded. Neither it nor
 * `load` is called while another package is loading.
 */
export interface PackageLoads {
  /** Returns true if the file belongs to an installed package and not to the program itself. */
  has(path: string): boolean;
  readonly isLoading: boolean;
  load(path: string, work: () => void): void;
  /** Receives the top-level variables of a package's file, after its code has run. */
  track(variables: readonly ModuleVariable[]): void;
  request(path: string): void;
}

/** Receives a file and its exports after its code has run. Only CommonJS passes `replace`. */
export type OnEvaluated = (
  file: string,
  exports: unknown,
  replace?: (exports: unknown) => void,
) => void;

/** The interface that the ES module loader exposes to the CommonJS loader. */
export interface EsModuleSide {
  /** Returns the `import()` and the `import.meta` of a file. */
  createHelpers(path: string, unit: SourceUnit): unknown[];
  /** Implements `require` of an ES module, which returns its exports synchronously. */
  require(path: string, unit: SourceUnit): unknown;
}

/** Loads native add-ons and restricts what a process can do with them. */
export interface AddOnLoader {
  /** Returns the exports of a `.node` file. */
  load(file: string): unknown;
  /** Returns the replacement for a request that leads to an add-on, or undefined if it has none. */
  substitute(request: string, parentFile: string): unknown;
}

/** Returns a tracing channel of the process, if it has subscribers. */
export type FindTracingChannel = (name: string) => TracingChannel | undefined;
