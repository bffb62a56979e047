import { createRequire } from 'node:module';

import { getBlobClasses } from '../globals/blobs.ts';
import { broadcastChannelOf } from '../globals/broadcast-channel.ts';
import { cryptoOf, type Chance } from '../globals/chance.ts';
import { dateOf, type Clocks } from '../globals/clocks.ts';
import { fsOf } from '../../../node-internals/fs/fs.ts';
import type { EventLoop } from '../../../node-internals/library/event-loop.ts';
import { LibraryModules } from '../../../node-internals/library/library-modules.ts';
import type { TimersBinding } from '../../../node-internals/library/timers-binding.ts';
import { createQueueMicrotask } from '../isolation/job-queues.ts';
import { messagePorts } from '../globals/message-ports.ts';
import { osOf } from './os.ts';
import { clusterOf } from './cluster.ts';
import { createPerfHooks } from './perf-hooks.ts';
import { Refusals } from './refusals.ts';
import { createTls } from './tls.ts';
import type { Site } from '../site.ts';
import { childProcesses } from './missing-programs.ts';
import { moduleWith } from './module-with.ts';
import { Console } from 'node:console';

type Exports = Record<string, unknown>;

/** The parts of a process that the built-in modules depend on. */
interface ProcessParts {
  readonly process: NodeJS.Process;
  readonly clocks: Clocks;
  readonly chance: Chance;
  readonly print: (descriptor: number, bytes: Uint8Array) => void;
  /** Reports an uncaught exception. */
  readonly fail: (error: unknown) => void;
  /** Creates a module that is neither simulated nor run from Node's library. */
  readonly createModule: (name: string) => unknown;
  /** Evaluates a Node.js library file with the globals of the process. */
  readonly undici: (source: string, file: string) => Exports;
}

const hostRequire = createRequire(import.meta.url);

/** The Node.js built-in modules of one simulated process. */
export class BuiltIns {
  readonly timers: TimersBinding;
  readonly loop: EventLoop;
  readonly queueMicrotask: typeof queueMicrotask;
  /** Whether any diagnostics channel of the process has a subscriber. */
  readonly hasSubscribers: () => boolean;
  readonly #library: LibraryModules;
  readonly #loaded = new Map<string, unknown>();
  readonly #makers: Readonly<Record<string, () => unknown>>;
  readonly #parts: ProcessParts;

  constructor(site: Site, parts: ProcessParts) {
    const { process, clocks, chance } = parts;
    this.#parts = parts;
    this.queueMicrotask = createQueueMicrotask(site);
    const library = new LibraryModules(site, {
      process,
      Date: dateOf(clocks),
      queueMicrotask: this.queueMicrotask,
      fail: parts.fail,
      load: (name) => this.load(name),
      evaluate: parts.undici,
    });
    const { loop } = library;
    this.#library = library;
    this.loop = loop;
    this.timers = library.timers;
    this.hasSubscribers = library.hasSubscribers;
    const fs = (): Exports =>
      fsOf(site, {
        process,
        cwd: () => process.cwd(),
        print: parts.print,
        loop,
        Blob: this.load('buffer')['Blob'] as typeof Blob,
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
        const StreamSocket = library.defineStreamSocket(net);
        const load = (name: string): unknown => this.load(name);
        return createTls(site, { net, StreamSocket, process, clocks, load });
      },
      async_hooks: () => {
        library.trackContexts();
        return parts.createModule('async_hooks');
      },
    };
  }

  load(name: string): Exports {
    if (!this.#loaded.has(name)) this.#loaded.set(name, this.#make(name));
    return this.#loaded.get(name) as Exports;
  }

  #make(name: string): unknown {
    const make = this.#makers[name];
    if (make !== undefined) return make();
    return this.#library.require(name) ?? this.#parts.createModule(name);
  }

  binding(name: string): unknown {
    return this.#library.binding(name);
  }

  undici(): Exports {
    return this.#library.loadUndici();
  }
}

function hostWith(name: string, own: Exports): Exports {
  return moduleWith(hostRequire(`node:${name}`) as Exports, own);
}

/** Creates the `console` of one process, which also serves as the `node:console` module. */
function consoleOf({ stdout, stderr }: NodeJS.Process): Console {
  return moduleWith(new Console({ stdout, stderr }), { Console });
}
