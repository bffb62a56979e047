// Overview: Runs the real JavaScript sources of Node.js (`net`, `http`, `timers`, `dns` and others)
// once per simulated process, on replacements for their native bindings. This file loads the
// sources from the running Node.js binary, and `process-library.ts` defines what is shared or
// stubbed. The `*-binding.ts` files implement the bindings, and `loop-phases.ts` reproduces libuv's
// event order.

import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';

import { getOrCreate } from '../../../util/index.ts';
import { withoutDeprecationWarnings } from '../../../sim/host/index.ts';
import { findMissingMethods, stubMissingMethods } from './handle-methods.ts';
import { rejectMissingPart, withMissingFunctions } from './missing-parts.ts';
import { replaceHostPrimordials } from './primordials.ts';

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

/** The modules that the library may take from the host, because it uses only their pure parts. */
const PURE_MODULES = [
  'assert',
  'async_hooks',
  'buffer',
  'events',
  'path',
  'stream',
  'string_decoder',
  'util',
  'util/types',
  'v8',
  'vm',
];

interface HostProcess {
  binding(name: string): Exports;
}

const hostRequire = createRequire(import.meta.url);

/** Returns one of the native bindings that `process.binding` exposes. */
export function getHostBinding(name: string): Exports {
  return withoutDeprecationWarnings(() => (process as unknown as HostProcess).binding(name));
}

/** Loads a deprecated internal module of the real Node.js, such as `_http_common`. */
export function requireHostModule(name: string): Exports {
  return withoutDeprecationWarnings(() => hostRequire(name) as Exports);
}

const compiled = new Map<string, File>();
let sources: Exports | null = null;
let primordials: Exports | null = null;

/** Returns the source of a Node.js library file, such as `net` or `internal/errors`. */
export function readLibraryFile(id: string): string {
  sources ??= getHostBinding('natives');
  const source = sources[id];
  return typeof source === 'string' ? source : rejectMissingPart(`require('${id}')`);
}

/**
 * Compiles a library file under its `node:` name, so that stack traces look as they do in a real
 * process.
 */
function compile(id: string, parameters: readonly string[]): (...args: unknown[]) => unknown {
  return compileFunction(readLibraryFile(id), parameters, { filename: `node:${id}` }) as never;
}

function getPrimordials(): Exports {
  if (primordials !== null) return primordials;
  const frozen = {};
  compile('internal/per_context/primordials', ['exports', 'primordials'])({}, frozen);
  primordials = Object.create(
    frozen,
    Object.getOwnPropertyDescriptors(replaceHostPrimordials(frozen)),
  ) as Exports;
  return primordials;
}

/**
 * A module loader for the JavaScript sources that are embedded in Node.js. It runs them again with
 * `bindings` in place of native code, and `modules` in place of some other library files.
 */
export class NodeLibrary {
  readonly #isListed: (id: string) => boolean;
  readonly #modules: (id: string) => unknown;
  readonly #bindings: (name: string) => unknown;
  readonly #process: object;
  readonly #primordials: object;
  readonly #loaded = new Map<string, { exports: unknown }>();

  constructor(parts: {
    /** Selects the files to run. `modules` provides the others. */
    readonly isListed: (id: string) => boolean;
    readonly modules: (id: string) => unknown;
    readonly bindings: (name: string) => unknown;
    readonly process: object;
    /** Overrides for primordials, such as `Date` and `MathRandom`. */
    readonly language?: Readonly<Record<string, unknown>>;
  }) {
    this.#isListed = parts.isListed;
    this.#modules = parts.modules;
    this.#bindings = parts.bindings;
    this.#process = parts.process;
    this.#primordials = Object.create(
      getPrimordials(),
      Object.getOwnPropertyDescriptors(parts.language ?? {}),
    ) as object;
  }

  /**
   * Determines where a module comes from. `unlisted` is a file that splitbrain neither
   * lists nor replaces. It runs like a listed one, because new Node.js releases split files and add
   * helpers.
   */
  resolve(id: string): { readonly replacement: unknown } | 'listed' | 'unlisted' | 'host' {
    if (this.#isListed(id)) return 'listed';
    const replacement = this.#modules(id);
    if (replacement !== undefined) return { replacement };
    return PURE_MODULES.includes(id) ? 'host' : 'unlisted';
  }

  /** Returns undefined for a binding that splitbrain does not have. */
  findBinding(name: string): object | undefined {
    return this.#bindings(name) as object | undefined;
  }

  readonly require: Require = (id) => {
    const loaded = this.#loaded.get(id);
    if (loaded !== undefined) return loaded.exports;
    const origin = this.resolve(id);
    if (origin === 'listed' || origin === 'unlisted') return this.#run(id);
    return origin === 'host' ? (hostRequire(`node:${id}`) as unknown) : origin.replacement;
  };

  #run(id: string): unknown {
    const source = readLibraryFile(id);
    const file = getOrCreate(compiled, id, () => compile(id, PARAMETERS));
    const require: Require = (wanted) => {
      const exports = this.require(wanted);
      const isReplaced = wanted.startsWith('internal/') && !this.#loaded.has(wanted);
      return isReplaced && typeof exports === 'object' && exports !== null
        ? withMissingFunctions(exports, `require('${wanted}')`, source)
        : exports;
    };
    const binding = (name: string): object =>
      withMissingFunctions(this.findBinding(name) ?? {}, `internalBinding('${name}')`, source);
    stubMissingMethods(findMissingMethods(id, source, (name) => this.findBinding(name)));
    const module = { exports: {} };
    this.#loaded.set(id, module);
    try {
      file(module.exports, require, module, this.#process, binding, this.#primordials);
    } catch (error) {
      this.#loaded.delete(id);
      // The file expected a constant or a table that is missing. No code of the service has run.
      if (error instanceof TypeError) rejectMissingPart(`require('${id}')`, error);
      throw error;
    }
    return module.exports;
  }
}
