// Overview: Supplies each simulated process with its `node:*` modules. A module is simulated,
// wrapped with overrides, or rejected. `../members` lists what each of its members does.

import { createRequire } from 'node:module';

import { getBlobClasses } from '../globals/blobs.ts';
import { defineMessagePorts, type Ports } from '../globals/message-ports.ts';
import type { Boundary } from '../isolation/boundary.ts';
import { refuseMembers } from '../members/refuse-members.ts';
import { createCryptoModule, type ProcessRng } from '../globals/random.ts';
import { createDateClass, type Clocks } from '../globals/clocks.ts';
import {
  createFs,
  LibraryModules,
  type EventLoop,
  type TimersBinding,
} from '../../node-internals/index.ts';
import { createQueueMicrotask } from '../isolation/job-queues.ts';
import { createAtomics } from '../globals/atomics.ts';
import type { WorkerDeps } from '../worker-threads/child-program.ts';
import { createFork } from './fork.ts';
import { createWorkerExports } from '../worker-threads/worker-module.ts';
import { createConsole } from './console.ts';
import { CPU_COUNT, createOsModule } from './os.ts';
import { createUtilModule } from './util.ts';
import { createClusterModule } from './cluster.ts';
import { createPerfHooks } from './perf-hooks.ts';
import { rejectFeature, UnsupportedApis } from './unsupported-apis.ts';
import { createTls } from './tls.ts';
import type { ProcessContext } from '../process-context.ts';
import { createChildProcessModule } from './child-process.ts';
import { copyBuiltIn } from './with-overrides.ts';

type Exports = Record<string, unknown>;

/** The parts of a process that the built-in modules depend on. */
interface BuiltInDeps {
  readonly process: NodeJS.Process;
  readonly boundary: Boundary;
  readonly clocks: Clocks;
  readonly chance: ProcessRng;
  readonly workers: WorkerDeps;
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
  readonly createAtomics: () => Atomics;
  readonly queueMicrotask: typeof queueMicrotask;
  /** Whether any diagnostics channel of the process has a subscriber. */
  readonly hasSubscribers: () => boolean;
  /** The blobs that `URL.createObjectURL` has registered, by their URLs. */
  readonly objectUrls: Map<string, Blob> = new Map();
  readonly library: LibraryModules;
  readonly #context: ProcessContext;
  #ports: Ports | undefined;
  readonly #loaded = new Map<string, unknown>();
  readonly #factories: Readonly<Record<string, () => unknown>>;
  readonly #deps: BuiltInDeps;

  constructor(context: ProcessContext, deps: BuiltInDeps) {
    const { process, clocks, chance: rng } = deps;
    const { group, thread } = deps.workers;
    this.#deps = deps;
    this.#context = context;
    context.onReuse(() => {
      this.objectUrls.clear();
    });
    this.queueMicrotask = createQueueMicrotask(context);
    const library = new LibraryModules(context, {
      process,
      Date: createDateClass(clocks),
      random: rng.fraction,
      threadId: thread?.threadId ?? 0,
      locks: group.locks,
      cpuCount: CPU_COUNT,
      queueMicrotask: this.queueMicrotask,
      fail: deps.fail,
      load: (name) => this.load(name),
      evaluate: deps.undici,
    });
    const { loop } = library;
    this.library = library;
    this.loop = loop;
    this.timers = library.timers;
    this.hasSubscribers = library.hasSubscribers;
    const fs = (): Exports =>
      createFs(context, {
        process,
        cwd: () => process.cwd(),
        print: deps.print,
        loop,
        language: library.primordials,
        modules: { timers: this.load('timers') },
      });
    const later = (name: string, callback: () => void): void => {
      loop.scheduleCallback(name, callback);
    };
    const refusals = new UnsupportedApis(context);
    const { findChannel } = library;
    const childDeps = { ...deps.workers, context, loop, process, print: deps.print, findChannel };
    const fork = createFork(childDeps, () => this.ports);
    const setTimer = (library.require('timers') as Exports)['setTimeout'] as typeof setTimeout;
    this.#factories = {
      fs,
      'fs/promises': () => this.load('fs')['promises'],
      process: () => process,
      console: () => createConsole(process, library.findChannel),
      buffer: () =>
        extendHostModule('buffer', {
          ...getBlobClasses(clocks),
          resolveObjectURL: (url: unknown) => this.objectUrls.get(String(url)),
        }),
      crypto: () =>
        createCryptoModule(context, { ...deps, rng, later, fs: () => this.load('fs') as never }),
      perf_hooks: () => createPerfHooks(context, clocks, library),
      util: () => createUtilModule(context, process, library),
      'stream/web': () => extendHostModule('stream/web', library.loadPart('compression')),
      _tls_common: () => pick(this.load('tls'), ['SecureContext', 'createSecureContext']),
      _tls_wrap: () => pick(this.load('tls'), ['TLSSocket', 'Server', 'createServer', 'connect']),
      os: () => createOsModule(context, clocks),
      child_process: () => createChildProcessModule(later, refusals, fork),
      worker_threads: () =>
        extendHostModule(
          'worker_threads',
          createWorkerExports({
            ...childDeps,
            ports: this.ports,
            setTimer,
            loadLocks: () => library.loadPart('locks')['locks'],
            refuse: refusals.replace('worker_threads.Worker with stdin or a data: URL'),
          }),
        ),
      cluster: () => createClusterModule(process, fork, loop),
      dgram: () =>
        extendHostModule('dgram', {
          createSocket: refusals.replace('dgram.createSocket'),
          Socket: refusals.replace('dgram.Socket'),
        }),
      tls: () => {
        const net = this.load('net') as never;
        const StreamSocket = library.defineStreamSocket(net);
        const load = (name: string): unknown => this.load(name);
        return createTls(context, { net, StreamSocket, process, clocks, load });
      },
      async_hooks: () => {
        library.trackContexts();
        return deps.createModule('async_hooks');
      },
    };
    this.createAtomics = () => createAtomics({ context, group, clocks, setTimer, later });
    // Loading the module connects a thread or a forked process to its parent.
    if (thread !== undefined) this.load('worker_threads');
  }

  get ports(): Ports {
    return (this.#ports ??= defineMessagePorts(this.loop, (feature, advice) =>
      rejectFeature(this.#context, feature, advice),
    ));
  }

  load(name: string): Exports {
    if (!this.#loaded.has(name)) {
      this.#loaded.set(name, this.#make(name));
      refuseMembers(name, (root) => this.load(root), this.#deps.boundary);
    }
    return this.#loaded.get(name) as Exports;
  }

  #make(name: string): unknown {
    const make = this.#factories[name];
    if (make !== undefined) return make();
    return this.library.require(name) ?? this.#deps.createModule(name);
  }
}

function extendHostModule(name: string, overrides: Exports): Exports {
  return copyBuiltIn(name, hostRequire(`node:${name}`) as Exports, overrides);
}

function pick(exports: Exports, names: readonly string[]): Exports {
  return Object.fromEntries(names.map((name) => [name, exports[name]]));
}
