import type * as nodeChannels from 'node:diagnostics_channel';
import type * as nodeNet from 'node:net';

import { MARK_CHANNEL, publishMark } from '../../../sim/index.ts';
import type { BindingContext } from './binding-context.ts';
import { createContextHooks } from './context-hooks.ts';
import { EventLoop } from './event-loop.ts';
import { createProcessLibrary } from './process-library.ts';
import { createHttpBinding } from './http-binding.ts';
import { createHttp2Parts } from './http2-parts.ts';
import { createLazyModule } from './lazy-module.ts';
import { createLocksBinding, type LockTable } from './locks-binding.ts';
import {
  createPerformanceLibrary,
  type PerformanceLibrary,
  type PerformanceParts,
} from './performance-library.ts';
import { createAmbientPrimordials, type AmbientSources } from './primordials.ts';
import { createDnsBinding } from './dns-binding.ts';
import { getHostBinding, readLibraryFile, type NodeLibrary } from './node-library.ts';
import { defineJsStreamSocket, type StreamSocketClass } from './stream-socket.ts';
import { createTcpBindings } from './tcp-binding.ts';
import { TimersBinding } from './timers-binding.ts';
import { createZlibBinding } from './zlib-binding.ts';

type Channel = nodeChannels.Channel;

/** The parts that Node's `diagnostics_channel` needs in order to run once for each process. */
interface DiagnosticsChannels {
  readonly bindings: Readonly<Record<string, object>>;
  /** Replacements for members of `internal/util`. */
  readonly utilities: Readonly<Record<string, unknown>>;
  readonly listActive: () => Channel[];
}

const noop = (): undefined => undefined;

type Exports = Record<string, unknown>;

/** The parts of a process that the Node.js library needs. */
export interface LibraryParts extends AmbientSources {
  readonly process: NodeJS.Process;
  /** 0 in the main thread. */
  readonly threadId: number;
  readonly locks: LockTable;
  readonly cpuCount: number;
  readonly queueMicrotask: typeof queueMicrotask;
  /** Raises an uncaught exception. */
  readonly fail: (error: unknown) => void;
  /** Loads a built-in module as the process sees it. */
  readonly load: (name: string) => Exports;
  /** Runs a CommonJS source with the globals of the process. */
  readonly evaluate: (source: string, file: string) => Exports;
}

/** The part of undici that selects the connection pool for `fetch`. */
interface Dispatching {
  getGlobalDispatcher(): { readonly constructor: new () => object };
  setGlobalDispatcher(dispatcher: object): void;
  resetTimers(): void;
}

const UNDICI = 'internal/deps/undici/undici';
/** undici keeps its own list of timeouts, which belong to the connections of one run. */
const EXPORT_RESET =
  "\nmodule.exports.resetTimers = () => typeof require_timers === 'function' && require_timers().reset?.();";
const MODULES =
  /^(?:diagnostics_channel|timers|zlib|net|dns|http|https|http2|_http_\w+)(?:\/promises)?$/;
const PARTS = {
  compression: 'internal/webstreams/compression',
  debounce: 'internal/util/debounce',
  finalization: 'internal/process/finalization',
  locks: 'internal/locks',
  navigator: 'internal/navigator',
  throttle: 'internal/util/throttle',
  warning: 'internal/process/warning',
} as const;
/** Bindings that programs may load, and that are the same in all processes. */
const HOST_BINDINGS = ['uv', 'constants', 'natives', 'util', 'config'];

/** The built-in modules of one process that run the real Node.js sources on simulated bindings. */
export class LibraryModules {
  readonly timers: TimersBinding;
  readonly loop: EventLoop;
  /** Makes timers and I/O carry `AsyncLocalStorage` contexts from now on. */
  readonly trackContexts: () => void;
  /** The primordials that read the clock and the seed of the process. */
  readonly primordials: Readonly<Exports>;
  readonly #parts: LibraryParts;
  readonly #library: NodeLibrary;
  readonly #bindings: Exports;
  readonly #listActiveChannels: () => Channel[];
  readonly #http2: ReturnType<typeof createHttp2Parts>;
  /** `http` and `https`, once they are loaded. */
  readonly #modulesWithAgents = new Set<Exports>();
  #performance: PerformanceLibrary | null = null;
  #undici: Exports | null = null;
  #useNewDispatcher: (() => void) | null = null;

  constructor(context: BindingContext, parts: LibraryParts) {
    const { process, queueMicrotask, load } = parts;
    this.#parts = parts;
    this.primordials = createAmbientPrimordials(parts);
    context.onReuse(() => {
      this.#forgetConnections();
    });
    const hooks = createContextHooks(() => context.callSites);
    this.trackContexts = hooks.track;
    const loop = new EventLoop(context, hooks.scope);
    this.loop = loop;
    this.timers = new TimersBinding(context, loop.phases);
    const sockets = createTcpBindings(context, loop);
    this.#http2 = createHttp2Parts(loop, sockets['stream_wrap'] as never, load);
    this.#bindings = {
      ...sockets,
      cares_wrap: createDnsBinding(loop),
      http_parser: createHttpBinding(loop),
      zlib: createZlibBinding(loop),
      ...this.#http2.bindings,
    };
    const channels = createDiagnosticsChannels(parts.fail, (name) => {
      if (!context.hasEnded) publishMark(context.host.simulation, context.env, name);
    });
    this.#listActiveChannels = channels.listActive;
    this.#library = createProcessLibrary({
      bindings: {
        ...this.#bindings,
        ...channels.bindings,
        timers: this.timers,
        locks: createLocksBinding(parts.locks, loop),
        os: { getAvailableParallelism: () => parts.cpuCount },
        config: { getDefaultLocale: () => 'en-US' },
      },
      modules: {
        'internal/async_hooks': hooks.module,
        'internal/process/task_queues': {
          queueMicrotask,
          nextTick: process.nextTick.bind(process),
        },
        [UNDICI]: createLazyModule(() => this.loadUndici()),
        'internal/perf/observe': {
          hasObserver: (type: string) => this.#record('hasObserver', type) === true,
          startPerf: (...args: unknown[]) => this.#record('startPerf', ...args),
          stopPerf: (...args: unknown[]) => this.#record('stopPerf', ...args),
        },
        'internal/process/per_thread': { platform: 'linux', arch: 'x64', version: process.version },
        'internal/worker': { threadId: parts.threadId },
        tls: createLazyModule(() => load('tls')),
        ...this.#http2.modules,
      },
      process,
      utilities: channels.utilities,
      language: this.primordials,
    });
    this.timers.use(this.#library.require('internal/timers') as never);
    // Node.js caches this text behind a timer, so a process that is reused in another run would
    // start with a stale date.
    const utcDate = (): string => new parts.Date().toUTCString();
    Object.assign(this.#library.require('internal/http') as Exports, {
      utcDate,
      utcDateHeader: () => `Date: ${utcDate()}\r\n`,
    });
  }

  /** Loads a built-in module. Returns undefined if this class does not provide it. */
  require(name: string): object | undefined {
    if (!MODULES.test(name)) return undefined;
    const load = (): Exports => this.#library.require(name) as Exports;
    if (name === 'http2') return this.#http2.whenUsed(load);
    if (name === 'http' || name === 'https') this.#modulesWithAgents.add(load());
    return load();
  }

  /** Whether any diagnostics channel of the process has a subscriber. */
  readonly hasSubscribers = (): boolean => this.#listActiveChannels().length > 0;

  /** Returns a diagnostics channel if it has subscribers. */
  readonly findChannel = (name: string): Channel | undefined =>
    this.#listActiveChannels().find((channel) => channel.name === name);

  /** Returns a tracing channel if any of its events has subscribers. */
  readonly findTracingChannel = (name: string): nodeChannels.TracingChannel | undefined =>
    this.#listActiveChannels().some((channel) =>
      String(channel.name).startsWith(`tracing:${name}:`),
    )
      ? (this.require('diagnostics_channel') as typeof nodeChannels).tracingChannel(name)
      : undefined;

  /** Loads a part of a module, or a global, that Node.js keeps in a file of its own. */
  loadPart(name: keyof typeof PARTS): Exports {
    return this.#library.require(PARTS[name]) as Exports;
  }

  /** Creates the `perf_hooks` module, to which `net`, `dns` and `http` then report. */
  createPerfHooks(parts: Omit<PerformanceParts, 'process' | 'setImmediate'>): Exports {
    const { setImmediate } = this.#library.require('timers') as typeof globalThis;
    const { process } = this.#parts;
    this.#performance = createPerformanceLibrary({ ...parts, process, setImmediate });
    return this.#performance.exports;
  }

  #record(name: string, ...args: unknown[]): unknown {
    return (this.#performance?.recorder[name] as ((...args: unknown[]) => unknown) | undefined)?.(
      ...args,
    );
  }

  /** Implements `process.binding`, which old packages use to reach socket internals. */
  binding(name: string): unknown {
    const binding =
      this.#bindings[name] ?? (HOST_BINDINGS.includes(name) ? getHostBinding(name) : undefined);
    if (binding === undefined) throw new Error(`No such module: ${name}`);
    return binding;
  }

  /** Loads the implementation of `fetch`. */
  loadUndici(): Exports {
    if (this.#undici !== null) return this.#undici;
    this.#undici = this.#parts.evaluate(
      readLibraryFile(UNDICI) + EXPORT_RESET,
      `node:${UNDICI}.cjs`,
    );
    // The global is the host's class, so that the events of message ports do not load undici.
    const { prototype } = this.#undici['MessageEvent'] as typeof MessageEvent;
    Object.setPrototypeOf(prototype, MessageEvent.prototype);
    const dispatching = this.#undici as unknown as Dispatching;
    const Dispatcher = dispatching.getGlobalDispatcher().constructor;
    this.#useNewDispatcher = () => {
      dispatching.resetTimers();
      dispatching.setGlobalDispatcher(new Dispatcher());
    };
    return this.#undici;
  }

  /** Defines the class that turns any stream into a `net.Socket`. */
  defineStreamSocket(net: typeof nodeNet): StreamSocketClass {
    return defineJsStreamSocket(net, this.#bindings['stream_wrap'] as never);
  }

  /** Drops the keep-alive connections of the previous run. */
  #forgetConnections(): void {
    for (const { globalAgent } of this.#modulesWithAgents)
      Object.assign(globalAgent as object, {
        sockets: {},
        freeSockets: {},
        requests: {},
        totalSocketCount: 0,
      });
    this.#useNewDispatcher?.();
  }
}

/** `fail` receives what a subscriber throws, as an uncaught exception. */
function createDiagnosticsChannels(
  fail: (error: unknown) => void,
  onMark: (name: unknown) => void,
): DiagnosticsChannels {
  const channels: Channel[] = [];

  /**
   * Holds a strong reference despite its name, because a run must not depend on garbage collection.
   */
  class WeakReference {
    readonly incRef = noop;
    readonly decRef = noop;
    readonly get: () => Channel;

    constructor(channel: Channel) {
      channels.push(channel);
      if (channel.name === MARK_CHANNEL) observeChannel(channel, onMark);
      this.get = () => channel;
    }
  }

  return {
    bindings: {
      errors: { triggerUncaughtException: fail },
      // The replacements of native code publish through `findChannel` instead.
      diagnostics_channel: {
        subscribers: [],
        getOrCreateChannelIndex: noop,
        linkNativeChannel: noop,
        notifyChannelActive: noop,
        notifyChannelInactive: noop,
      },
    },
    utilities: { WeakReference },
    listActive: () => channels.filter((channel) => getInherited(channel, 'hasSubscribers')),
  };
}

/** Listens without subscribing, because a process with a subscriber cannot be reused. */
function observeChannel(channel: Channel, onMessage: (message: unknown) => void): void {
  const publish = (message: unknown): void => {
    onMessage(message);
    getInherited(channel, 'publish').call(channel, message);
  };
  Object.defineProperties(channel, {
    hasSubscribers: { value: true },
    publish: { value: publish, writable: true, configurable: true },
  });
}

/** Node.js replaces the prototype of a channel while it has subscribers. */
function getInherited<Key extends keyof Channel>(channel: Channel, key: Key): Channel[Key] {
  return Reflect.get(Object.getPrototypeOf(channel) as Channel, key, channel);
}
