// Overview: Deterministic replacements for the globals of a simulated process. Clocks follow
// virtual time, randomness comes from the seed, and asynchronous work becomes simulation events.

import { CPU_COUNT } from '../built-ins/os.ts';
import { serviceGlobal } from '../isolation/service-global.ts';
import { SHARED_OBJECTS } from '../isolation/shared-objects.ts';
import { createDateClass, type Clocks } from './clocks.ts';
import { getBlobClasses } from './blobs.ts';
import { defineCompressionStreams } from './compression-streams.ts';
import { createWebAssembly } from './web-assembly.ts';
import { createMath, type ProcessRng } from './random.ts';
import { SHARED_GLOBALS } from '../isolation/shared-globals.ts';
import { withOverrides } from '../built-ins/with-overrides.ts';
import { registerZoneSource } from './local-time.ts';

/** The part of Temporal that is used here; TypeScript has no types for it yet. */
interface Temporal {
  readonly Now: object;
  readonly Instant: {
    fromEpochMilliseconds(ms: number): {
      toZonedDateTimeISO(
        zone: unknown,
      ): Record<'toPlainDateTime' | 'toPlainDate' | 'toPlainTime', () => unknown>;
    };
  };
}

const hostTemporal = Reflect.get(globalThis, 'Temporal') as Temporal | undefined;
const hostNavigator = Reflect.get(globalThis, 'navigator') as { userAgent: string } | undefined;

type Class = (new (...args: unknown[]) => object) & { readonly prototype: object };

type Names = Record<PropertyKey, unknown>;

const ADDITIONS: object = new Proxy(
  {},
  {
    has: (plain, key) => key in plain || findAddition(key) !== undefined,
    get: (plain, key, receiver) =>
      (findAddition(key)?.value ?? Reflect.get(plain, key, receiver)) as unknown,
  },
);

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
  registerZoneSource(globalObject, clocks);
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

/**
 * Finds a property that the active process has put on the host's global object, as
 * `Function('x = 1')()` does.
 */
function findAddition(key: PropertyKey): PropertyDescriptor | undefined {
  if (SHARED_OBJECTS.get(serviceGlobal)!.hasInBaseline(key)) return undefined;
  const property = Reflect.getOwnPropertyDescriptor(serviceGlobal, key);
  return property?.writable === true ? property : undefined;
}

/**
 * Creates the `globalThis` of one process. `onAssign` must make an assigned value visible as a bare
 * identifier.
 */
function createGlobalObject(
  names: object,
  onAssign: (name: string, value: unknown) => void,
): object {
  const defineProperty = (
    target: object,
    key: string | symbol,
    property: PropertyDescriptor,
  ): boolean => {
    const isDone = Reflect.defineProperty(target, key, property);
    if (isDone && typeof key === 'string') onAssign(key, (target as Names)[key]);
    return isDone;
  };
  const deleteProperty = (target: object, key: string | symbol): boolean => {
    const isOwn = Object.hasOwn(target, key);
    const isDone = Reflect.deleteProperty(target, key);
    if (isDone && isOwn && typeof key === 'string') onAssign(key, undefined);
    return isDone;
  };
  Object.setPrototypeOf(names, ADDITIONS);
  return new Proxy(names, { defineProperty, deleteProperty });
}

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

/** The globals of newer Node.js releases that would describe the host or read its clock. */
function createNewerGlobals(clocks: Clocks): Record<string, unknown> {
  return {
    ...(hostTemporal && { Temporal: createTemporal(hostTemporal, clocks) }),
    ...(hostNavigator && { navigator: createNavigator(hostNavigator.userAgent) }),
  };
}

function createTemporal(host: Temporal, clocks: Clocks): Temporal {
  const instant = () => host.Instant.fromEpochMilliseconds(clocks.nowMs());
  const zonedDateTimeISO = (zone: unknown = clocks.zone.name) => instant().toZonedDateTimeISO(zone);
  const Now = withOverrides(host.Now, {
    instant,
    zonedDateTimeISO,
    timeZoneId: () => clocks.zone.name,
    plainDateTimeISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainDateTime(),
    plainDateISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainDate(),
    plainTimeISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainTime(),
  });
  return withOverrides(host, { Now });
}

function createNavigator(userAgent: string): object {
  return {
    userAgent,
    hardwareConcurrency: CPU_COUNT,
    language: 'en-US',
    languages: Object.freeze(['en-US']),
    platform: 'Linux x86_64',
    [Symbol.toStringTag]: 'Navigator',
  };
}
