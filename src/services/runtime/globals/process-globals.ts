import { createAtomics } from './atomics.ts';
import { dateOf, type Clocks } from './clocks.ts';
import { getBlobClasses } from './blobs.ts';
import { compressionStreams } from './compression-streams.ts';
import { webAssembly } from './web-assembly.ts';
import { mathOf, type Chance } from './chance.ts';
import { SHARED_GLOBALS } from '../isolation/shared-globals.ts';
import { moduleWith } from '../built-ins/module-with.ts';
import { createLazyClass } from './lazy-class.ts';
import { createNewerGlobals } from './newer-globals.ts';
import { ownGlobalObject } from './own-global-object.ts';

type Values = Record<string, unknown>;

/** Globals that Node.js takes from its bundled `undici`. */
const FETCHING = [
  'Headers',
  'Request',
  'Response',
  'FormData',
  'WebSocket',
  'EventSource',
  ...['CloseEvent', 'ErrorEvent'].filter((name) => name in globalThis),
] as const;

const CHANNELS = ['MessageChannel', 'MessagePort', 'BroadcastChannel'] as const;

export interface GlobalParts {
  readonly clocks: Clocks;
  readonly chance: Chance;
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
export function processGlobals(parts: GlobalParts): Values {
  const { clocks, process, timers, undici } = parts;
  const own: Values = {
    process,
    Date: dateOf(clocks),
    Math: mathOf(parts.chance),
    Atomics: createAtomics(clocks, timers['setTimeout'] as typeof setTimeout),
    // reflect-metadata adds a dozen properties here, too many to swap at every event.
    Reflect: moduleWith(Reflect, {}),
    performance: parts.performance,
    PerformanceObserver: parts.observer,
    console: parts.console,
    crypto: parts.crypto.webcrypto,
    queueMicrotask: parts.queueMicrotask,
    ...getBlobClasses(clocks),
    ...createNewerGlobals(clocks),
    ...compressionStreams(parts.zlib as never),
    AbortSignal: abortSignalWith(timers['setTimeout'] as typeof setTimeout),
    fetch: (...given: unknown[]) => (undici()['fetch'] as (...all: unknown[]) => unknown)(...given),
    WebAssembly: webAssembly(),
    WeakRef: StrongRef,
    FinalizationRegistry: QuietRegistry,
  };
  for (const name of ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'])
    own[name] = timers[name];
  for (const name of ['setImmediate', 'clearImmediate']) own[name] = timers[name];
  for (const name of CHANNELS) own[name] = parts.workerThreads[name];
  for (const name of FETCHING) own[name] = createLazyClass(() => undici()[name]);

  const names = Object.create(Object.prototype) as Values;
  const world = ownGlobalObject(names, parts.assign);
  const host = globalThis as unknown as Values;
  for (const name of SHARED_GLOBALS)
    if (name in host && !(name in own)) define(names, name, host[name]);
  for (const [name, value] of Object.entries(own)) define(names, name, value);
  for (const name of ['globalThis', 'global']) define(names, name, world);
  Object.defineProperty(names, Symbol.toStringTag, { value: 'global', configurable: true });
  return { ...own, globalThis: world, global: world };
}

function define(target: object, name: string, value: unknown): void {
  Object.defineProperty(target, name, {
    value,
    writable: true,
    configurable: true,
    enumerable: false,
  });
}

function abortSignalWith(wait: typeof setTimeout): typeof AbortSignal {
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

class QuietRegistry {
  register(): void {
    // Finalizers never run, because garbage collection is nondeterministic.
  }

  unregister(): boolean {
    return false;
  }
}
