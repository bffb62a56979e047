import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';

type Exports = Record<string, unknown>;
type Require = (id: string) => unknown;
type File = (
  exports: Exports,
  require: Require,
  module: { exports: unknown },
  process: object,
  internalBinding: (name: string) => unknown,
  primordials: object,
) => void;

const PARAMETERS = ['exports', 'require', 'module', 'process', 'internalBinding', 'primordials'];

interface HostProcess {
  noDeprecation?: boolean;
  binding(name: string): Exports;
}

const hostRequire = createRequire(import.meta.url);

/** Node warns on some versions of who looks into it, which would be on the user's terminal. */
function withoutWarnings<T>(look: (host: HostProcess) => T): T {
  const host = process as unknown as HostProcess;
  const { noDeprecation } = host;
  host.noDeprecation = true;
  try {
    return look(host);
  } finally {
    if (noDeprecation === undefined) delete host.noDeprecation;
    else host.noDeprecation = noDeprecation;
  }
}

/** What Node lets everybody have of its inside. */
export function hostBinding(name: string): Exports {
  return withoutWarnings((host) => host.binding(name));
}

/** A module of the host's that nobody is meant to use, as `_http_common`. */
export function hostModule(name: string): Exports {
  return withoutWarnings(() => hostRequire(name) as Exports);
}

const compiled = new Map<string, File>();
let sources: Exports | null = null;
let primordials: Exports | null = null;

/** Compiled once; the name makes its frames in a stack look as they do in a real process. */
function compile(id: string, parameters: readonly string[]): (...given: unknown[]) => unknown {
  sources ??= hostBinding('natives');
  const source = sources[id];
  if (typeof source !== 'string') throw new Error(`this Node has no library file ${id}`);
  return compileFunction(source, parameters, { filename: `node:${id}` }) as never;
}

/** The functions of the language as Node's own files take them, safe from changes by programs. */
function languageFunctions(): Exports {
  if (primordials !== null) return primordials;
  primordials = {};
  const make = compile('internal/per_context/primordials', ['exports', 'primordials']);
  make({}, primordials);
  return primordials;
}

/**
 * Files of Node's own JavaScript, which every Node carries within it, run once more on other ground: on `bindings` in place of Node's
 * C++, and with `modules` in place of some of its other files.
 */
export class NodeLibrary {
  readonly #isOwn: (id: string) => boolean;
  readonly #modules: (id: string) => unknown;
  readonly #bindings: (name: string) => unknown;
  readonly #process: object;
  readonly #language: object;
  readonly #loaded = new Map<string, { exports: unknown }>();

  constructor(parts: {
    /** Which files are to be run; `modules` has all others. */
    readonly isOwn: (id: string) => boolean;
    readonly modules: (id: string) => unknown;
    readonly bindings: (name: string) => unknown;
    readonly process: object;
    /** In place of some of the language's functions, by the names that Node's files have for them: `Date`, `MathRandom`. */
    readonly language?: Readonly<Record<string, unknown>>;
  }) {
    this.#isOwn = parts.isOwn;
    this.#modules = parts.modules;
    this.#bindings = parts.bindings;
    this.#process = parts.process;
    this.#language = Object.create(
      languageFunctions(),
      Object.getOwnPropertyDescriptors(parts.language ?? {}),
    ) as object;
  }

  readonly require: Require = (id) => {
    if (!this.#isOwn(id)) return this.#modules(id) ?? hostRequire(`node:${id}`);
    const there = this.#loaded.get(id);
    if (there !== undefined) return there.exports;
    const module = { exports: {} };
    this.#loaded.set(id, module);
    let file = compiled.get(id);
    if (file === undefined) {
      file = compile(id, PARAMETERS);
      compiled.set(id, file);
    }
    file(module.exports, this.require, module, this.#process, this.#bindings, this.#language);
    return module.exports;
  };
}
