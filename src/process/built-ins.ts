import { createRequire } from 'node:module';

import { getBlobClasses } from './blobs.ts';
import { broadcastChannelOf } from './broadcast-channel.ts';
import { cryptoOf, type Chance } from './chance.ts';
import { dateOf, type Clocks } from './clocks.ts';
import { fsOf } from '../node-internals/fs/fs.ts';
import { contextHooks } from '../node-internals/library/context-hooks.ts';
import { createDiagnosticsChannels } from '../node-internals/library/diagnostics-channels.ts';
import { EventLoop } from '../node-internals/library/event-loop.ts';
import { processLibrary } from '../node-internals/library/ground.ts';
import { httpBinding } from '../node-internals/library/http-binding.ts';
import { http2Parts } from '../node-internals/library/http2-parts.ts';
import { namesBinding } from '../node-internals/library/names-binding.ts';
import { hostBinding, type NodeLibrary } from '../node-internals/library/node-library.ts';
import { tcpBindings } from '../node-internals/library/tcp-binding.ts';
import { streamSocketOf } from '../node-internals/library/stream-socket.ts';
import { TimersBinding } from '../node-internals/library/timers-binding.ts';
import { zlibBinding } from '../node-internals/library/zlib-binding.ts';
import { createQueueMicrotask } from './isolation/job-queues.ts';
import { messagePorts } from './message-ports.ts';
import { osOf } from './os.ts';
import { consoleOf } from './console.ts';
import { clusterOf } from './cluster.ts';
import { createPerfHooks } from './perf-hooks.ts';
import { Refusals } from './refusals.ts';
import { createTls } from './tls/tls.ts';
import type { Site } from './site.ts';
import { childProcesses } from './missing-programs.ts';
import { lazily } from '../node-internals/library/lazily.ts';
import { moduleWith } from './module-with.ts';

type Exports = Record<string, unknown>;

/** What built-in modules need of their process. */
interface ProcessParts {
  readonly process: NodeJS.Process;
  readonly clocks: Clocks;
  readonly chance: Chance;
  readonly print: (descriptor: number, bytes: Uint8Array) => void;
  /** An exception that nobody caught. */
  readonly fail: (error: unknown) => void;
  /** Creates a module that is neither simulated nor run from Node's library. */
  readonly createModule: (name: string) => unknown;
  /** Runs a file of Node's with the globals of the process. */
  readonly undici: (source: string, file: string) => Exports;
}

/** How `fetch` finds its connections. */
interface Dispatching {
  getGlobalDispatcher(): { readonly constructor: new () => object };
  setGlobalDispatcher(dispatcher: object): void;
}

const UNDICI = 'internal/deps/undici/undici';
/** Node's own JavaScript, run once more on simulated ground. */
const LIBRARY = /^(?:diagnostics_channel|timers|zlib|net|dns|http|https|_http_\w+)(?:\/promises)?$/;
/** What Node lets programs have of its inside, and what is the same in all processes. */
const HARMLESS = ['uv', 'constants', 'natives', 'util', 'config'];
const hostRequire = createRequire(import.meta.url);

/** Node's built-in modules as one process sees them. */
export class BuiltIns {
  readonly timers: TimersBinding;
  readonly loop: EventLoop;
  readonly queueMicrotask: typeof queueMicrotask;
  /** Whether any diagnostics channel of the process has a subscriber. */
  readonly hasSubscribers: () => boolean;
  readonly #library: NodeLibrary;
  readonly #loaded = new Map<string, unknown>();
  readonly #makers: Readonly<Record<string, () => unknown>>;
  readonly #parts: ProcessParts;
  readonly #bindings: Exports;
  #undici: Exports | null = null;
  #useNewDispatcher: (() => void) | null = null;

  constructor(site: Site, parts: ProcessParts) {
    const { process, clocks, chance } = parts;
    this.#parts = parts;
    site.onMove(() => {
      this.#forgetConnections();
    });
    const hooks = contextHooks();
    if (site.lines !== null) hooks.track();
    const loop = new EventLoop(site, hooks.scope);
    this.loop = loop;
    this.timers = new TimersBinding(site, loop.phases);
    this.queueMicrotask = createQueueMicrotask(site);
    const sockets = tcpBindings(site, loop);
    const http2 = http2Parts(loop, sockets['stream_wrap'] as never, (name) => this.load(name));
    this.#bindings = {
      ...sockets,
      cares_wrap: namesBinding(loop),
      http_parser: httpBinding(loop),
      zlib: zlibBinding(loop),
      ...http2.bindings,
    };
    const OwnDate = dateOf(clocks);
    const channels = createDiagnosticsChannels(parts.fail);
    this.hasSubscribers = channels.hasSubscribers;
    this.#library = processLibrary({
      bindings: { ...this.#bindings, ...channels.bindings, timers: this.timers },
      modules: {
        'internal/async_hooks': hooks.module,
        'internal/process/task_queues': {
          queueMicrotask: this.queueMicrotask,
          nextTick: process.nextTick.bind(process),
        },
        [UNDICI]: lazily(() => this.undici()),
        tls: lazily(() => this.load('tls')),
        ...http2.modules,
      },
      process,
      utilities: channels.utilities,
      language: { ...channels.language, Date: OwnDate },
    });
    this.timers.use(this.#library.require('internal/timers') as never);
    // Node's own keeps the text for a second of a timer: a process that starts again would begin with an old one.
    (this.#library.require('internal/http') as Exports)['utcDate'] = () =>
      new OwnDate().toUTCString();
    const fs = (): Exports =>
      fsOf(site, {
        process,
        cwd: () => process.cwd(),
        print: parts.print,
        loop,
        modules: { timers: this.load('timers') },
      });
    const later = (name: string, tell: () => void): void => {
      loop.later(name, tell);
    };
    const refusals = new Refusals(site);
    this.#makers = {
      fs,
      'fs/promises': () => this.load('fs')['promises'],
      process: () => process,
      console: () => consoleOf(process),
      buffer: () => hostWith('buffer', getBlobClasses(clocks)),
      crypto: () => cryptoOf(site, chance, clocks, later),
      perf_hooks: () => createPerfHooks(site, clocks, loop),
      os: () => osOf(site, clocks),
      child_process: () => childProcesses(later, refusals),
      worker_threads: () =>
        hostWith('worker_threads', {
          ...messagePorts(loop),
          BroadcastChannel: broadcastChannelOf(loop, (begin) => {
            site.onMove(begin);
          }),
          Worker: refusals.replace('worker_threads.Worker'),
        }),
      cluster: () => clusterOf(process, refusals.replace('cluster.fork')),
      dgram: () =>
        hostWith('dgram', {
          createSocket: refusals.replace('dgram.createSocket'),
          Socket: refusals.replace('dgram.Socket'),
        }),
      tls: () => {
        const net = this.load('net') as never;
        const StreamSocket = streamSocketOf(net, sockets['stream_wrap'] as never);
        const load = (name: string): unknown => this.load(name);
        return createTls(site, { net, StreamSocket, process, clocks, load });
      },
      http2: () => http2.whenUsed(() => this.#library.require('http2') as Exports),
      async_hooks: () => {
        hooks.track();
        return parts.createModule('async_hooks');
      },
    };
  }

  /** Those that Node's own modules keep open for the next request. */
  #forgetConnections(): void {
    for (const name of ['http', 'https']) {
      const agent = this.#loaded.has(name) ? this.load(name)['globalAgent'] : {};
      Object.assign(agent as object, {
        sockets: {},
        freeSockets: {},
        requests: {},
        totalSocketCount: 0,
      });
    }
    this.#useNewDispatcher?.();
  }

  load(name: string): Exports {
    if (!this.#loaded.has(name)) this.#loaded.set(name, this.#make(name));
    return this.#loaded.get(name) as Exports;
  }

  #make(name: string): unknown {
    const make = this.#makers[name];
    if (make !== undefined) return make();
    if (LIBRARY.test(name)) return this.#library.require(name);
    return this.#parts.createModule(name);
  }

  /** `process.binding`, which old packages look for sockets in. */
  binding(name: string): unknown {
    const own = this.#bindings[name] ?? (HARMLESS.includes(name) ? hostBinding(name) : undefined);
    if (own === undefined) throw new Error(`No such module: ${name}`);
    return own;
  }

  undici(): Exports {
    const source = hostBinding('natives')[UNDICI] as string;
    if (this.#undici !== null) return this.#undici;
    this.#undici = this.#parts.undici(source, `node:${UNDICI}.cjs`);
    const dispatching = this.#undici as unknown as Dispatching;
    const Dispatcher = dispatching.getGlobalDispatcher().constructor;
    this.#useNewDispatcher = () => {
      dispatching.setGlobalDispatcher(new Dispatcher());
    };
    return this.#undici;
  }
}

function hostWith(name: string, own: Exports): Exports {
  return moduleWith(hostRequire(`node:${name}`) as Exports, own);
}
