import { isUtf8 } from 'node:buffer';
import { addAbortListener, EventEmitter, on } from 'node:events';
import { constants as osConstants } from 'node:os';

import { BlockList, SocketAddress } from 'node:net';
import { Duplex, getDefaultHighWaterMark, isWritable, PassThrough } from 'node:stream';
import { urlToHttpOptions } from 'node:url';
import { format, inspect, stripVTControlCharacters, types, type InspectOptions } from 'node:util';
import { constants as zlibConstants } from 'node:zlib';

import { measureWidth, getOrCreate } from '../../../util/index.ts';
import { hostNextTick, hostQueueMicrotask } from '../../../sim/host/index.ts';
import { getHostBinding, NodeLibrary } from './node-library.ts';
import { FILE_CONSTANTS, fileUrlToPosixPath } from '../fs/posix-modules.ts';

/** Node.js library files without per-process state, which all simulated processes share. */
const SHARED = [
  'errors',
  'util',
  'validators',
  'assert',
  'constants',
  'net',
  'linkedlist',
  'priority_queue',
  'freelist',
  'webidl',
  'webstreams/transfer',
].map((name) => `internal/${name}`);

/**
 * Library files that are loaded once per process, because they hold state such as timers and
 * connection pools.
 */
const PER_PROCESS =
  /^(?:(?:internal\/)?(?:fs|timers|dns)(?:\/|$)|internal\/deps\/minimatch|internal\/streams\/fast-utf8-stream|internal\/stream_base_commons$|(?:internal\/)?(?:http2?|zip)(?:\/|$)|(?:internal\/)?readline(?:\/|$)|internal\/(?:perf|repl\/history|locks|navigator|webstreams\/compression|process\/(?:warning|finalization)|util\/(?:debounce|throttle|wrapped_function))(?:\/|$)|perf_hooks$|diagnostics_channel$|net$|zlib$|https?$|_http_)/;

/**
 * Creates an object that returns a unique symbol for every name, to replace the internal symbol
 * tables of Node.js.
 */
function createSymbolTable(): object {
  const cache = new Map<string | symbol, symbol>();
  const get = (_: object, name: string | symbol): symbol => {
    return getOrCreate(cache, name, () => Symbol(String(name)));
  };
  return new Proxy({}, { get });
}

/** Creates a `defineLazyProperties` whose properties load a module on first access. */
function createLazyDefiner(load: (id: string) => unknown) {
  return (target: object, id: string, names: readonly string[], enumerable = true): void => {
    for (const name of names) {
      const set = (value: unknown): void => {
        Object.defineProperty(target, name, {
          value,
          configurable: true,
          enumerable,
          writable: true,
        });
      };
      const get = (): unknown => {
        const value = (load(id) as Record<string, unknown>)[name];
        set(value);
        return value;
      };
      Object.defineProperty(target, name, { get, set, configurable: true, enumerable });
    }
  };
}

/** Replacements for native bindings that have no per-process state. */
const BINDINGS: Readonly<Record<string, () => object>> = {
  constants: () => ({ os: osConstants, fs: FILE_CONSTANTS, zlib: zlibConstants }),
  buffer: () => ({ isUtf8, mask: applyMask }),
  types: () => types,
  uv: () => getHostBinding('uv'),
  util: () => ({
    constants: {},
    privateSymbols: createSymbolTable(),
    guessHandleType: () => 'FILE',
    defineLazyProperties: createLazyDefiner(() => ({})),
    isInsideNodeModules: () => false,
    markPromiseAsHandled,
    getSharedArrayBufferGrowable: (buffer: SharedArrayBuffer) => buffer.growable,
    constructSharedArrayBuffer: (bytes: number) => new SharedArrayBuffer(bytes),
  }),
  symbols: createSymbolTable,
  string_decoder: () => ({
    encodings: ['ascii', 'utf8', 'base64', 'utf16le', 'latin1', 'hex', 'buffer', 'base64url'],
  }),
  messaging: () => ({ DOMException }),
  os: () => ({}),
  task_queue: () => ({ enqueueMicrotask: hostQueueMicrotask }),
  // `internal/net` uses this to write to a socket synchronously.
  fs: () => ({ writeBuffer: noop }),
  trace_events: () => ({
    getCategoryEnabledBuffer: () => new Uint8Array(1),
    isTraceCategoryEnabled: never,
    trace: noop,
    usePerfetto: false,
  }),
};

/**
 * Applies a WebSocket mask for `http.websocketMask`. The lowest byte of `key` is the first mask
 * byte.
 */
function applyMask(
  source: ArrayBufferView,
  output: ArrayBufferView,
  offset: number,
  length: number,
  key: number,
): boolean {
  const from = new Uint8Array(source.buffer, source.byteOffset, length);
  const masked = from.map((byte, index) => byte ^ (key >>> (8 * (index % 4))));
  new Uint8Array(output.buffer, output.byteOffset + offset).set(masked);
  return true;
}

const toPathIfFileURL = (path: unknown): unknown =>
  path instanceof URL || (isLikeUrl(path) && !(path instanceof Uint8Array))
    ? fileUrlToPosixPath(path as URL)
    : path;

function isLikeUrl(path: unknown): boolean {
  const { href, protocol, auth, path: legacyPath } = (path ?? {}) as Record<string, unknown>;
  return Boolean(href && protocol) && auth === undefined && legacyPath === undefined;
}

/** Mixes `EventEmitter` into a class, as `FileHandle` requires. */
function eventEmitterMixin(Base: new (...args: never[]) => object): unknown {
  class Mixed extends Base {
    constructor(...args: never[]) {
      super(...args);
      Reflect.apply(EventEmitter, this, []);
    }
  }
  const methods = Object.getOwnPropertyDescriptors(EventEmitter.prototype);
  for (const [name, method] of Object.entries(methods))
    if (name !== 'constructor') Object.defineProperty(Mixed.prototype, name, method);
  return Mixed;
}

function markPromiseAsHandled(promise: Promise<unknown>): void {
  promise.catch(noop);
}

/** Finds the symbols that a function of the host reads from its options, by their descriptions. */
function findPrivateOptions(call: (options: object) => unknown): Record<string, symbol> {
  const found: Record<string, symbol> = {};
  const get = (_: object, key: string | symbol): undefined => {
    if (typeof key === 'symbol') found[key.description!] = key;
  };
  call(new Proxy({}, { get }));
  return found;
}

/** Defines a property such as `onmessage`. */
function defineEventHandler(prototype: object, type: string): void {
  const handlers = new WeakMap<EventTarget, () => void>();
  Object.defineProperty(prototype, `on${type}`, {
    get(this: EventTarget) {
      return handlers.get(this) ?? null;
    },
    set(this: EventTarget, handler: unknown) {
      this.removeEventListener(type, handlers.get(this) ?? noop);
      handlers.delete(this);
      if (typeof handler !== 'function') return;
      handlers.set(this, handler as () => void);
      this.addEventListener(type, handler as () => void);
    },
    enumerable: true,
    configurable: true,
  });
}

// Simulated objects are never transferred between threads, so the base class is empty.
// eslint-disable-next-line @typescript-eslint/no-extraneous-class
class NotTransferable {}

const noop = (): undefined => undefined;
const never = (): boolean => false;

const callMethod =
  (name: string) =>
  (target: Record<string, (value: unknown) => void>, value: unknown): void => {
    target[name]!(value);
  };

/** The default of `--max-http-header-size`. */
export const MAX_HEADER_BYTES = 16_384;

/** The command-line options that the Node.js library reads. */
const OPTIONS: Readonly<Record<string, unknown>> = {
  '--max-http-header-size': MAX_HEADER_BYTES,
  '--network-family-autoselection': true,
  '--network-family-autoselection-attempt-timeout': 500,
};

/** Replaces the internal constructor with which Node.js creates buffer views. */
function FastBuffer(...args: Parameters<typeof Buffer.from> | []): Buffer {
  return args.length === 0 ? Buffer.alloc(0) : Buffer.from(...args);
}

/** Minimal replacements for the other internal modules that the loaded files require. */
const MODULES: Readonly<Record<string, () => unknown>> = {
  'internal/url': () => ({
    toPathIfFileURL,
    fileURLToPath: fileUrlToPosixPath,
    URL,
    urlToHttpOptions,
    getURLOrigin: (url: string) => new URL(url).origin,
    isURL: (value: unknown) => isLikeUrl(value),
  }),
  'internal/util/inspect': () => ({
    inspect,
    format,
    stripVTControlCharacters,
    getStringWidth: (text: string) => measureWidth(stripVTControlCharacters(text)),
  }),
  'internal/events/symbols': () => ({
    kFirstEventParam: Object.values(
      findPrivateOptions((options) => on(new EventEmitter(), 'event', options)),
    )[0],
  }),
  'internal/util/debuglog': () => ({ debuglog: () => Object.assign(noop, { enabled: false }) }),
  'internal/buffer': () => ({
    FastBuffer,
    readUInt16BE: Reflect.get(Buffer.prototype, 'readUInt16BE') as unknown,
    readUInt32BE: Reflect.get(Buffer.prototype, 'readUInt32BE') as unknown,
  }),
  'internal/abort_controller': () => ({ AbortController, AbortSignal }),
  'internal/events/abort_listener': () => ({ addAbortListener }),
  'internal/streams/state': () => ({
    getDefaultHighWaterMark,
    getUserDefaultHighWaterMark: () => getDefaultHighWaterMark(false),
  }),
  'internal/process/task_queues': () => ({
    queueMicrotask: hostQueueMicrotask,
    nextTick: hostNextTick,
  }),
  'internal/blocklist': () => ({ BlockList }),
  'internal/socketaddress': () => ({ SocketAddress }),
  'internal/v8/startup_snapshot': () => ({
    namespace: {
      addSerializeCallback: noop,
      addDeserializeCallback: noop,
      isBuildingSnapshot: never,
    },
  }),
  'internal/async_context_frame': () => ({
    enabled: false,
    current: noop,
    exchange: noop,
    set: noop,
  }),
  cluster: () => ({ isPrimary: true, isMaster: true, isWorker: false }),
  'internal/util/types': () => types,
  'internal/options': () => ({ getOptionValue: (name: string) => OPTIONS[name] }),
  'internal/process/permission': () => ({
    isEnabled: () => false,
    has: () => true,
    isAuditMode: never,
  }),
  'internal/event_target': () => ({
    Event,
    EventTarget,
    EventEmitterMixin: eventEmitterMixin,
    defineEventHandler,
    initEventTarget: (target: object) => Object.assign(target, new EventTarget()),
    kTrustEvent: Symbol('kTrustEvent'),
    kResistStopPropagation: Symbol('kResistStopPropagation'),
  }),
  'internal/streams/destroy': () => ({
    errorOrDestroy: (stream: { destroy(error: Error): void }, error: Error) => {
      stream.destroy(error);
    },
  }),
  'internal/streams/utils': () => ({
    isWritable,
    isIterable: (value: Record<symbol, unknown> | null | undefined) =>
      value != null && (Symbol.asyncIterator in Object(value) || Symbol.iterator in Object(value)),
  }),
  'internal/worker/js_transferable': () => ({
    JSTransferable: NotTransferable,
    structuredClone,
    markTransferMode: () => undefined,
    kClone: Symbol('kClone'),
    kDeserialize: Symbol('kDeserialize'),
    kTransfer: Symbol('kTransfer'),
    kTransferList: Symbol('kTransferList'),
  }),
  'internal/webstreams/readablestream': () => ({
    ReadableStream,
    readableStreamCancel: (stream: ReadableStream, reason: unknown) => {
      if (!stream.locked) void stream.cancel(reason);
    },
    readableStreamDefaultControllerEnqueue: callMethod('enqueue'),
    readableStreamDefaultControllerClose: callMethod('close'),
    readableStreamDefaultControllerError: callMethod('error'),
    readableStreamPipeTo: (source: ReadableStream, target: WritableStream) => source.pipeTo(target),
  }),
  'internal/webstreams/writablestream': () => ({
    WritableStream,
    writableStreamDefaultControllerErrorIfNeeded: callMethod('error'),
  }),
  'internal/webstreams/util': () => ({
    kState: Symbol('kState'),
    setPromiseHandled: markPromiseAsHandled,
    customInspect: (_depth: number, options: InspectOptions, name: string, data: object) =>
      `${name} ${inspect(data, { ...options, depth: (options.depth ?? Infinity) - 1 })}`,
  }),
  'internal/webstreams/adapters': () => ({
    newReadableWritablePairFromDuplex: Reflect.get(Duplex, 'toWeb') as unknown,
    ...findPrivateOptions((options) => Duplex.toWeb(new PassThrough(), options)),
  }),
  'internal/async_hooks': () => ({
    defaultTriggerAsyncIdScope: (
      _id: number,
      work: (...args: unknown[]) => unknown,
      ...args: unknown[]
    ) => work(...args),
    symbols: createSymbolTable(),
  }),
};

const cache = new Map<string, unknown>();

function getShared(name: string, table: Readonly<Record<string, () => unknown>>): unknown {
  const key = `${table === BINDINGS ? 'binding' : 'module'} ${name}`;
  if (!cache.has(key)) cache.set(key, table[name]?.());
  return cache.get(key);
}

const shared = new NodeLibrary({
  isListed: (id) => SHARED.includes(id),
  modules: (id) => getShared(id, MODULES),
  bindings: (name) => getShared(name, BINDINGS),
  process:
    process.platform === 'win32'
      ? (Object.create(process, { platform: { value: 'linux' } }) as object)
      : process,
});

/** Loads one of the library files that all processes share. */
export const requireShared: (id: string) => unknown = shared.require;

/** The per-process overrides of the shared bindings and modules. */
export interface ProcessBindings {
  readonly bindings: Readonly<Record<string, unknown>>;
  readonly modules: Readonly<Record<string, unknown>>;
  readonly process: object;
  readonly language?: Readonly<Record<string, unknown>>;
  /** Replacements for members of `internal/util`. */
  readonly utilities?: Readonly<Record<string, unknown>>;
}

/**
 * Creates one process's instance of the Node.js library (`fs`, `net`, `http`, `timers`, `dns` and
 * their internals).
 */
export function createProcessLibrary({
  bindings,
  modules,
  process,
  language = {},
  utilities: utilityOverrides = {},
}: ProcessBindings): NodeLibrary {
  const library: NodeLibrary = new NodeLibrary({
    isListed: (id) => PER_PROCESS.test(id) && !(id in modules),
    modules: (id) => {
      if (id in modules) return modules[id];
      if (id === 'internal/util') return utilities;
      return SHARED.includes(id) ? shared.require(id) : getShared(id, MODULES);
    },
    bindings: (name) => bindings[name] ?? getShared(name, BINDINGS),
    process,
    language,
  });
  const utilities = {
    ...(shared.require('internal/util') as object),
    defineLazyProperties: createLazyDefiner(library.require),
    ...utilityOverrides,
  };
  return library;
}
