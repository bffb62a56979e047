// Built-in modules that the simulation does not replace. Each process gets a copy, so that its
// patches do not leak. Functions that would reach the real machine throw an error that names them.

import { createRequire } from 'node:module';

import { mapValues } from '../../../util/index.ts';
import { copyBuiltIn } from '../built-ins/with-overrides.ts';
import { REAL_MACHINE, REMOVE } from '../members/advice.ts';
import { findRoot } from '../members/refuse-members.ts';
import { prepareStub } from '../members/stubs.ts';
import type { Boundary } from './boundary.ts';
import { createPathModule, createUrlFunctions, loadReadline } from '../../node-internals/index.ts';

type Exports = Record<string, unknown>;

const hostRequire = createRequire(import.meta.url);

/**
 * These functions only configure output that a simulated process never produces, so they are
 * no-ops.
 */
const V8_WITHOUT_EFFECT: readonly string[] = [
  'takeCoverage',
  'stopCoverage',
  'setHeapSnapshotNearHeapLimit',
  'setHeapProfileNearHeapLimit',
];

const HEAP = {
  total_heap_size: 30_000_000,
  total_heap_size_executable: 500_000,
  total_physical_size: 30_000_000,
  total_available_size: 4_000_000_000,
  used_heap_size: 20_000_000,
  heap_size_limit: 4_000_000_000,
  malloced_memory: 500_000,
  peak_malloced_memory: 1_000_000,
  does_zap_garbage: 0,
  number_of_native_contexts: 1,
  number_of_detached_contexts: 0,
  total_global_handles_size: 8_192,
  used_global_handles_size: 4_096,
  external_memory: 2_000_000,
};

const noop = (): undefined => undefined;

export interface HostModuleDeps {
  readonly boundary: Boundary;
  readonly process: () => NodeJS.Process;
  /** Returns another built-in module of the same process. */
  readonly load: (name: string) => Exports;
  readonly promiseHooks: () => object;
}

export class HostModules {
  /** The flags that the process has passed to `v8.setFlagsFromString`. */
  v8Flags = '';
  readonly #deps: HostModuleDeps;

  constructor(deps: HostModuleDeps) {
    this.#deps = deps;
  }

  create(name: string): unknown {
    const { load } = this.#deps;
    const cwd = (): string => this.#deps.process().cwd();
    switch (name) {
      case 'sys':
        return load('util');
      case 'path/posix':
      case 'path/win32':
        return load('path')[name.slice('path/'.length)];
      case 'path':
        return createPathModule(cwd);
      case 'readline':
        return copyBuiltIn(name, loadReadline(), {});
      case 'readline/promises':
        return load('readline')['promises'];
      case 'url':
        return copyHostModule(name, createUrlFunctions(cwd));
      case 'v8':
        return this.#createV8();
      case 'inspector':
      case 'inspector/promises':
        return this.#createInspector(name);
      case 'tty':
        return this.#createTty();
      case 'sea':
        return copyHostModule(name, { isSea: () => false });
      case 'repl':
        // Loading the host's module would install `domain` for all processes.
        return { Recoverable: SyntaxError, ...this.#reject(name, ['start', 'REPLServer'], REMOVE) };
      default:
        return findRoot(name) === null ? this.#createRejected(name) : copyHostModule(name, {});
    }
  }

  #createV8(): Exports {
    const { boundary, promiseHooks } = this.#deps;
    return copyHostModule('v8', {
      ...Object.fromEntries(V8_WITHOUT_EFFECT.map((name) => [name, noop])),
      getHeapStatistics: () => ({ ...HEAP }),
      getHeapSpaceStatistics: () => [],
      getHeapCodeStatistics: () => ({}),
      getCppHeapStatistics: () => ({}),
      cachedDataVersionTag: () => 0,
      promiseHooks: promiseHooks(),
      setFlagsFromString: (flags: string) => {
        this.v8Flags += ` ${flags}`;
        boundary.note(
          'v8-flags',
          `${boundary.node} sets the V8 flags ${flags}, which have no effect in the simulation.`,
        );
      },
    });
  }

  #createInspector(name: string): Exports {
    const { load } = this.#deps;
    return copyHostModule(name, {
      open: noop,
      close: noop,
      url: noop,
      waitForDebugger: noop,
      console: load('console'),
      // These send events to the inspector of the host.
      ...Object.fromEntries(
        ['Network', 'NetworkResources', 'DOMStorage'].map((domain) => [
          domain,
          mapValues(loadHost(name)[domain] as Exports, () => noop),
        ]),
      ),
    });
  }

  #createTty(): Exports {
    const advice = 'A simulated process has no terminal. Use process.stdout and process.stdin.';
    const streams = this.#reject('tty', ['ReadStream', 'WriteStream'], advice);
    // Color libraries call `WriteStream.prototype.hasColors()` without a stream.
    for (const [name, rejected] of Object.entries(streams))
      rejected.prototype = Object.create(
        (loadHost('tty')[name] as typeof Object).prototype,
      ) as object;
    return { ...streams, isatty: () => false };
  }

  /**
   * Stubs out a module that has no list of members, such as `node:wasi` or one that a later release
   * adds.
   */
  #createRejected(name: string): unknown {
    const host = loadHost(name);
    const advice = REAL_MACHINE;
    const stubs = {};
    for (const key of Object.keys(host))
      Object.defineProperty(
        stubs,
        key,
        prepareStub(host, key)(() => this.#deps.boundary.reject(`${name}.${key}`, advice)),
      );
    if (typeof host !== 'function') return stubs;
    const call = (): never => this.#deps.boundary.reject(`node:${name}`, advice);
    return Object.defineProperties(call, Object.getOwnPropertyDescriptors(stubs));
  }

  /** Returns functions that reject their use, with or without `new`. */
  #reject(module: string, names: readonly string[], advice: string): Record<string, () => never> {
    const { boundary } = this.#deps;
    const rejected = (name: string) =>
      function (): never {
        return boundary.reject(`${module}.${name}`, advice);
      };
    return Object.fromEntries(names.map((name) => [name, rejected(name)]));
  }
}

function loadHost(name: string): Exports {
  return hostRequire(`node:${name}`) as Exports;
}

/**
 * A module that is a class, such as `events`, cannot be copied. `SharedRealm` isolates patches to
 * it instead.
 */
function copyHostModule(name: string, replaced: Exports): Exports {
  const host = loadHost(name);
  return typeof host === 'function' ? host : copyBuiltIn(name, host, replaced);
}
