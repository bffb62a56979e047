// Overview: Deterministic replacements for the globals of a simulated process. Clocks follow
// virtual time, randomness comes from the seed, and asynchronous work becomes simulation events.

import { createDateClass, type Clocks } from './clocks.ts';
import { getBlobClasses } from './blobs.ts';
import { defineCompressionStreams } from './compression-streams.ts';
import { createWebAssembly } from './web-assembly.ts';
import { createMath, type ProcessRng } from './random.ts';
import { SHARED_GLOBALS } from '../isolation/shared-globals.ts';
import { withOverrides } from '../built-ins/with-overrides.ts';
import { createLazyClass } from './lazy-class.ts';
import { createNewerGlobals } from './newer-globals.ts';
import { createGlobalObject } from './global-object.ts';

type Values = Record<string, unknown>;

/** Globals that Node.js takes from its bundled `undici`. */
const UNDICI_GLOBALS = [
  'Headers',
  'Request',
  'Response',
  'FormData',
  'WebSocket',
  'EventSource',
  ...['CloseEvent', 'ErrorEvent'].filter((name) => name in globalThis),
] as const;

const CHANNELS = ['MessageChannel', 'MessagePort', 'BroadcastChannel'] as const;

export interface GlobalDeps {
  readonly clocks: Clocks;
  readonly chance: ProcessRng;
  readonly atomics: Atomics;
  readonly process: NodeJS.Process;
  readonly timers: Values;
  readonly performance: unknown;
  readonly observer: unknown;
  readonly console: unknown;
  readonly crypto: { readonly webcrypto: object };
  /** Node's `undici` on the simulated network. */
  readonly undici: () => Values;
  readonly queueMicrotask: typeof queueMicrotask;
  readonly workerThreads: Values;
  readonly zlib: () => Values;
  /** Called when the process assigns a global. */
  readonly assign: (name: string, value: unknown) => void;
}

/**
 * Creates the process's replacements for the globals that expose time, randomness or I/O.
 * `globalThis` is a separate object, because values that other code has put on the host's could
 * reach real sockets.
 */
export function createProcessGlobals(deps: GlobalDeps): Values {
  const { clocks, process, timers, undici } = deps;
  const overrides: Values = {
    process,
    Date: createDateClass(clocks),
    Math: createMath(deps.chance),
    Atomics: deps.atomics,
    // reflect-metadata adds a dozen properties here, too many to swap at every event.
    Reflect: withOverrides(Reflect, {}),
    performance: deps.performance,
    PerformanceObserver: deps.observer,
    console: deps.console,
    crypto: deps.crypto.webcrypto,
    queueMicrotask: deps.queueMicrotask,
    ...getBlobClasses(clocks),
    ...createNewerGlobals(clocks),
    ...defineCompressionStreams(deps.zlib as never),
    AbortSignal: createAbortSignalClass(timers['setTimeout'] as typeof setTimeout),
    fetch: (...args: unknown[]) => (undici()['fetch'] as (...all: unknown[]) => unknown)(...args),
    WebAssembly: createWebAssembly(),
    WeakRef: StrongRef,
    FinalizationRegistry: NoopRegistry,
  };
  for (const name of ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'])
    overrides[name] = timers[name];
  for (const name of ['setImmediate', 'clearImmediate']) overrides[name] = timers[name];
  for (const name of CHANNELS) overrides[name] = deps.workerThreads[name];
  for (const name of UNDICI_GLOBALS) overrides[name] = createLazyClass(() => undici()[name]);

  const names = Object.create(Object.prototype) as Values;
  const globalObject = createGlobalObject(names, deps.assign);
  const host = globalThis as unknown as Values;
  for (const name of SHARED_GLOBALS)
    if (name in host && !(name in overrides)) define(names, name, host[name]);
  for (const [name, value] of Object.entries(overrides)) define(names, name, value);
  for (const name of ['globalThis', 'global']) define(names, name, globalObject);
  Object.defineProperty(names, Symbol.toStringTag, { value: 'global', configurable: true });
  return { ...overrides, globalThis: globalObject, global: globalObject };
}

function define(target: object, name: string, value: unknown): void {
  Object.defineProperty(target, name, {
    value,
    writable: true,
    configurable: true,
    enumerable: false,
  });
}

function createAbortSignalClass(wait: typeof setTimeout): typeof AbortSignal {
  const timeout = (delayMs: number): AbortSignal => {
    const controller = new AbortController();
    wait(() => {
      controller.abort(
        new DOMException('The operation was aborted due to timeout', 'TimeoutError'),
      );
    }, delayMs).unref();
    return controller.signal;
  };
  const get = (signal: typeof AbortSignal, key: string | symbol): unknown =>
    key === 'timeout' ? timeout : (Reflect.get(signal, key) as unknown);
  return new Proxy(AbortSignal, { get });
}

/** Replaces `WeakRef`. Observable garbage collection would make runs nondeterministic. */
class StrongRef<T> {
  readonly #value: T;

  constructor(value: T) {
    this.#value = value;
  }

  deref(): T {
    return this.#value;
  }
}

class NoopRegistry {
  register(): void {
    // Finalizers never run, because garbage collection is nondeterministic.
  }

  unregister(): boolean {
    return false;
  }
}
