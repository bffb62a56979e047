import type { ModuleVariable } from './module-variables.ts';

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
  loaded(path: string): CommonJsModule | undefined;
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
  import(specifier: string, from: string, options?: unknown): Promise<unknown>;
  /** Implements `require` of an ES module, which returns its exports synchronously. */
  require(path: string): unknown;
}

/** Loads native add-ons and restricts what a process can do with them. */
export interface AddOnLoader {
  /** Returns the exports of a `.node` file. */
  load(file: string): unknown;
  /** Returns the replacement for a request that leads to an add-on, or undefined if it has none. */
  substitute(request: string, parentFile: string): unknown;
}
