/** A CommonJS module as its code sees it. */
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

/** What the loader of CommonJS offers to that of ES modules. */
export interface CommonJsSide {
  /** Runs a file as `require` does, or gives what it exported before. */
  load(path: string): CommonJsModule;
  loaded(path: string): CommonJsModule | undefined;
  resolve(specifier: string, from: string): string;
  builtin(name: string): unknown;
}

/**
 * Hears of installed packages: what they do to their process while they are loaded is done again for one that starts with them.
 * `request`: a file of somebody else's asks for this one.
 */
export interface PackageLoads {
  /** Whether a file is of an installed package, and not of the program itself. */
  has(path: string): boolean;
  load(path: string, work: () => void): void;
  request(path: string): void;
}

/** What the loader of ES modules offers to that of CommonJS. */
export interface EsModuleSide {
  import(specifier: string, from: string, options?: unknown): Promise<unknown>;
  /** `require` of an ES module: what it exports, at once. */
  require(path: string): unknown;
}

/** Decides what a process gets of native code. */
export interface AddOnLoader {
  /** Returns the exports of a `.node` file. */
  load(file: string): unknown;
  /** Called after any CommonJS file has run. May replace its exports. */
  adapt(file: string, module: CommonJsModule): void;
}
