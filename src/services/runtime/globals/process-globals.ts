// Overview: Deterministic replacements for the globals of a simulated process. Clocks follow
// virtual time, randomness comes from the seed, and asynchronous work becomes simulation events.

import { getOrCreate } from '../../../util/index.ts';
import { createNodeError, NoopRegistry, StrongRef, validate } from '../../node-internals/index.ts';
import type { BuiltIns } from '../built-ins/built-ins.ts';
import { createDateClass, type Clocks } from './clocks.ts';
import { getBlobClasses } from './blobs.ts';
import { createWebAssembly } from './web-assembly.ts';
import { createWebStorage, type WebStorage } from './web-storage.ts';
import { createMath, type ProcessRng } from './random.ts';
import { createGlobalObject } from './global-object.ts';
import { withOverrides } from '../built-ins/with-overrides.ts';
import type { Boundary } from '../isolation/boundary.ts';
import { addInnerObjects } from '../isolation/inner-objects.ts';
import { PERFORMANCE_CLASSES } from '../isolation/shared-globals.ts';
import { refuseMembers } from '../members/refuse-members.ts';
import { registerZoneSource } from './local-time.ts';
import { serviceGlobal } from '../isolation/service-global.ts';
import { cloneInServiceRealm, type Transfer } from './message-clone.ts';

/** During a run, each read of this global captures a stack. */
const HostAbortSignal = serviceGlobal.AbortSignal;
/** Some builds of Node.js 26 lack it, such as that of conda-forge. */
const hostTemporal = serviceGlobal.Temporal as typeof Temporal | undefined;

type Class = (new (...args: unknown[]) => object) & { readonly prototype: object };

type Values = Record<string, unknown>;

/** Globals that Node.js takes from its bundled `undici`. */
const UNDICI_GLOBALS = [
  'Headers',
  'Request',
  'Response',
  'FormData',
  'WebSocket',
  'CloseEvent',
  'ErrorEvent',
] as const;

const COMPRESSION_STREAMS = ['CompressionStream', 'DecompressionStream'] as const;
const TIMERS = ['Timeout', 'Interval', 'Immediate'].flatMap((kind) => [
  `set${kind}`,
  `clear${kind}`,
]);
const CHANNELS = ['MessageChannel', 'MessagePort', 'BroadcastChannel'] as const;
/** These take long to create and few programs use them, so the global object has getters. */
const LAZY_GLOBALS: ReadonlySet<string> = new Set([
  'Atomics',
  'crypto',
  'localStorage',
  'navigator',
  'Navigator',
  'performance',
  'sessionStorage',
  'Storage',
  'Temporal',
  'WebAssembly',
  ...UNDICI_GLOBALS,
  ...CHANNELS,
  ...COMPRESSION_STREAMS,
  ...PERFORMANCE_CLASSES,
]);

export interface GlobalDeps {
  readonly clocks: Clocks;
  readonly chance: ProcessRng;
  readonly process: NodeJS.Process;
  readonly builtIns: BuiltIns;
  readonly boundary: Boundary;
  /** Whether the process has the flag `--experimental-eventsource`. */
  readonly hasEventSource: boolean;
  /** Registers a callback for when the process is reused in another run. */
  readonly onReuse: (reset: () => void) => void;
  /** Called when the process assigns a global. */
  readonly assign: (name: string, value: unknown) => void;
}

/**
 * Creates the process's replacements for the globals that expose time, randomness or I/O. Each is
 * built when it is first read. `globalThis` is a separate object, because values that other code
 * has put on the host's could reach real sockets.
 */
export function createProcessGlobals(deps: GlobalDeps): Values {
  const { clocks, process, builtIns } = deps;
  // A copy, because a program may patch the module before it reads a global.
  const timers = { ...builtIns.load('timers') };
  const loadGlobals = (root: 'undici' | 'navigator', load: () => Values): (() => Values) =>
    once(() => {
      const exports = load();
      refuseMembers(root, () => exports, deps.boundary);
      return exports;
    });
  const undici = loadGlobals('undici', () => builtIns.library.loadUndici());
  const navigator = loadGlobals('navigator', () => builtIns.library.loadPart('navigator'));
  const storage = once((): WebStorage => {
    const created = createWebStorage();
    deps.onReuse(created.clear);
    return created;
  });
  const factories: Record<string, () => unknown> = {
    process: () => process,
    Date: () => createDateClass(clocks),
    Math: () => createMath(deps.chance),
    Atomics: builtIns.createAtomics,
    // reflect-metadata adds a dozen properties here, too many to swap at every event.
    Reflect: () => withOverrides(serviceGlobal.Reflect, {}),
    performance: () => builtIns.load('perf_hooks')['performance'],
    console: () => builtIns.load('console'),
    crypto: () => builtIns.load('crypto')['webcrypto'],
    queueMicrotask: () => builtIns.queueMicrotask,
    Blob: () => getBlobClasses(clocks).Blob,
    File: () => getBlobClasses(clocks).File,
    ...(hostTemporal && { Temporal: () => createTemporal(hostTemporal, clocks) }),
    navigator: () => navigator()['navigator'],
    Navigator: () => navigator()['Navigator'],
    Storage: () => storage().Storage,
    sessionStorage: () => storage().sessionStorage,
    // It needs `--localstorage-file`.
    localStorage: () => undefined,
    structuredClone: () => createStructuredClone(builtIns),
    AbortSignal: () => createAbortSignalClass(timers['setTimeout'] as typeof setTimeout),
    fetch: () => fetch,
    WebAssembly: createWebAssembly,
    WeakRef: () => StrongRef,
    FinalizationRegistry: () => NoopRegistry,
    globalThis: () => globalObject,
    global: () => globalObject,
  };
  const fetch = (...args: unknown[]): unknown =>
    (undici()['fetch'] as (...all: unknown[]) => unknown)(...args);
  for (const name of COMPRESSION_STREAMS) factories[name] = () => builtIns.load('stream/web')[name];
  for (const name of PERFORMANCE_CLASSES) factories[name] = () => builtIns.load('perf_hooks')[name];
  for (const name of TIMERS) factories[name] = () => timers[name];
  for (const name of CHANNELS) factories[name] = () => builtIns.load('worker_threads')[name];
  for (const name of [...UNDICI_GLOBALS, ...(deps.hasEventSource ? ['EventSource'] : [])])
    factories[name] = () => createLazyClass(() => undici()[name]);

  const values = new Map<string, unknown>();
  const globals: Values = new Proxy(factories, {
    get: (_, name: string) => getOrCreate(values, name, factories[name]!),
  });
  const globalObject = createGlobalObject(globals, LAZY_GLOBALS, deps.assign);
  registerZoneSource(globalObject, clocks);
  return globals;
}

function once<T>(create: () => T): () => T {
  let created: T | undefined;
  return () => (created ??= create());
}

/** The host's function cannot transfer simulated ports, and would transfer streams in real time. */
function createStructuredClone(builtIns: BuiltIns): unknown {
  return function clone(
    ...args: [value?: unknown, options?: { transfer?: Transfer } | null]
  ): unknown {
    const [value, options] = args;
    if (args.length === 0) throw createNodeError('ERR_MISSING_ARGS', 'value');
    try {
      if (options?.transfer === undefined) return cloneInServiceRealm(value, options as never);
    } catch (error) {
      // A message may contain `process.env`.
      if ((error as Error).name !== 'DataCloneError') throw error;
    }
    const { pack, unpack } = builtIns.ports;
    return unpack(pack(value, options?.transfer));
  };
}

function createAbortSignalClass(wait: typeof setTimeout): typeof AbortSignal {
  const timeout = (delayMs: number): AbortSignal => {
    validate('Uint32', delayMs, 'delay');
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
  return new Proxy(HostAbortSignal, { get });
}

addInnerObjects({ WeakRef: StrongRef, FinalizationRegistry: NoopRegistry }, 'globalThis');

/**
 * Returns a proxy that loads an expensive class on first use. Modules capture their globals when
 * they load, so the proxy is permanent and becomes the `constructor` of the class's instances.
 */
function createLazyClass(loadClass: () => unknown): unknown {
  let loaded: Class | undefined;
  const load = (): Class => {
    if (loaded !== undefined) return loaded;
    loaded = loadClass() as Class;
    Object.defineProperty(loaded.prototype, 'constructor', { value: proxy });
    return loaded;
  };
  // The target is a bound function because it is constructible and has no non-configurable
  // properties, which a proxy would have to report.
  const proxy: unknown = new Proxy(Object.bind(null), {
    construct: (_, args: unknown[], newTarget) =>
      Reflect.construct(load(), args, newTarget === proxy ? load() : newTarget) as object,
    apply: (_, self, args) => Reflect.apply(load(), self, args) as unknown,
    get: (_, key, receiver) => Reflect.get(load(), key, receiver) as unknown,
    set: (_, key, value, receiver) => Reflect.set(load(), key, value, receiver),
    has: (_, key) => key in load(),
    ownKeys: () => Reflect.ownKeys(load()),
    getOwnPropertyDescriptor: (_, key) => {
      const property = Reflect.getOwnPropertyDescriptor(load(), key);
      return property && { ...property, configurable: true };
    },
    defineProperty: (_, key, property) => Reflect.defineProperty(load(), key, property),
    deleteProperty: (_, key) => Reflect.deleteProperty(load(), key),
    getPrototypeOf: () => Reflect.getPrototypeOf(load()),
  });
  return proxy;
}

function createTemporal(host: typeof Temporal, clocks: Clocks): object {
  const instant = (): Temporal.Instant => host.Instant.fromEpochMilliseconds(clocks.nowMs());
  const zonedDateTimeISO = (zone: string = clocks.zone.name): Temporal.ZonedDateTime =>
    instant().toZonedDateTimeISO(zone);
  const Now = withOverrides(host.Now, {
    instant,
    zonedDateTimeISO,
    timeZoneId: () => clocks.zone.name,
    plainDateTimeISO: (zone?: string) => zonedDateTimeISO(zone).toPlainDateTime(),
    plainDateISO: (zone?: string) => zonedDateTimeISO(zone).toPlainDate(),
    plainTimeISO: (zone?: string) => zonedDateTimeISO(zone).toPlainTime(),
  });
  return withOverrides(host, { Now });
}
