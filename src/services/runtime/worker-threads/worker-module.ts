import { EventEmitter } from 'node:events';
import { isAbsolute, resolve } from 'node:path/posix';
import { PassThrough } from 'node:stream';
import { SHARE_ENV, type WorkerOptions } from 'node:worker_threads';

import { ProcessExit } from '../../../sim/index.ts';
import { findCaller } from '../caller.ts';
import { defineBroadcastChannel } from '../globals/broadcast-channel.ts';
import type { Ports } from '../globals/message-ports.ts';
import type { ProcessContext } from '../process-context.ts';
import { rejectUncatchableSignal } from '../process/signals.ts';
import { createChildPrint, NO_PRELOADS, toEnv, type ChildDeps } from './child-program.ts';
import type { WorkerThread } from './worker-thread.ts';
import { defineThreadMessages } from './thread-messages.ts';
import {
  cloneError,
  createNodeError,
  fileUrlToPosixPath,
  validate,
} from '../../node-internals/index.ts';

/** The limits that Node.js reports for a worker on a machine with the simulated memory. */
const DEFAULT_LIMITS = {
  maxYoungGenerationSizeMb: 192,
  maxOldGenerationSizeMb: 4_096,
  codeRangeSizeMb: 0,
  stackSizeMb: 4,
};

interface ModuleDeps extends ChildDeps {
  /** Throws the error for a kind of worker that is not simulated. */
  readonly refuse: () => never;
  readonly ports: Ports;
  readonly setTimer: typeof setTimeout;
  readonly loadLocks: () => unknown;
}

/** Creates the exports of `node:worker_threads` that depend on the thread. */
export function createWorkerExports(deps: ModuleDeps): Record<string, unknown> {
  const { MessageChannel, MessagePort, receiveMessageOnPort, unpack } = deps.ports;
  const threadId = deps.thread?.threadId ?? 0;
  const { environment = new Map<unknown, unknown>(), ...own } = (deps.thread?.connect(
    unpack,
    deps.process,
  ) ?? {}) as { readonly environment?: Map<unknown, unknown> };
  return {
    MessageChannel,
    MessagePort,
    receiveMessageOnPort,
    BroadcastChannel: defineBroadcastChannel(deps.loop, deps.group.broadcasts),
    postMessageToThread: defineThreadMessages(deps, deps.ports, { ...deps, threadId }),
    get locks() {
      return deps.loadLocks();
    },
    // The host's values differ in a campaign, which runs in a real worker.
    isMainThread: true,
    isInternalThread: false,
    threadId,
    threadName: '',
    parentPort: null,
    workerData: null,
    resourceLimits: {},
    ...own,
    Worker: defineWorker(deps, environment),
    getEnvironmentData: (key: unknown) => environment.get(key),
    setEnvironmentData: (key: unknown, value: unknown) => {
      if (value === undefined) environment.delete(key);
      else environment.set(key, value);
    },
  };
}

function defineWorker(deps: ModuleDeps, environment: ReadonlyMap<unknown, unknown>): unknown {
  const { context, group, loop, process } = deps;
  const { MessageChannel, pack } = deps.ports;

  return class Worker extends EventEmitter {
    readonly performance = {
      eventLoopUtilization: (...args: []) =>
        this.#thread.program === null || this.#id === -1
          ? { idle: 0, active: 0, utilization: 0 }
          : this.#thread.program.process
              .getBuiltinModule('perf_hooks')
              .performance.eventLoopUtilization(...args),
    };
    /** -1 once the thread has exited. */
    #id: number;
    readonly #name: string;
    readonly #stdout = new PassThrough();
    readonly #stderr = new PassThrough();
    readonly #resourceLimits: object;
    readonly #thread: WorkerThread;
    readonly #port: InstanceType<Ports['MessagePort']>;
    readonly #task = loop.task();
    readonly #schedule = loop.createScheduler();

    constructor(script: string | URL, options: WorkerOptions = {}) {
      super();
      if (context.hasEnded) throw new ProcessExit('the process has ended');
      validateOptions(script, options);
      if (options.stdin === true || (script as URL).protocol === 'data:') deps.refuse();
      const isEval = options.eval === true;
      const cwd = process.cwd();
      const entry = isEval ? resolve(cwd, '[worker eval].cjs') : resolveScript(script, cwd);
      const { port1, port2 } = new MessageChannel();
      const threadId = group.startedCount + 1;
      this.#id = threadId;
      this.#name = options.name ? options.name.trim() : 'WorkerThread';
      this.#resourceLimits = { ...DEFAULT_LIMITS, ...options.resourceLimits };
      const { workerData } = options as { readonly workerData?: unknown };
      const exports = pack(
        {
          isMainThread: false,
          threadName: this.#name,
          resourceLimits: this.#resourceLimits,
          parentPort: port2,
          workerData,
          environment,
        },
        [port2, ...(options.transferList ?? [])],
      );
      noteLimits(context, options);
      this.#port = port1;
      this.#forwardMessages();
      this.#task.begin();
      const thread = group.add((exitCode, uncaught) => {
        this.#reportExit(exitCode, uncaught);
      });
      this.#thread = thread;
      const print = createChildPrint(deps, {
        stdout: options.stdout === true ? this.stdout : null,
        stderr: options.stderr === true ? this.stderr : null,
      });
      const env = toEnv(typeof options.env === 'object' ? options.env : process.env);
      const argv = options.argv?.map(String) ?? [];
      const source = isEval ? String(script) : undefined;
      thread.schedule('worker start', context.host.nowUs, () => {
        if (context.hasEnded) return;
        const connect = (unpack: Ports['unpack']): object => unpack(exports) as object;
        const start = {
          context: thread.context,
          group,
          threadId,
          print,
          source,
          connect,
          execArgv: options.execArgv,
        };
        const program = deps.createProgram({ entry, argv, env, cwd, preloads: NO_PRELOADS }, start);
        thread.program = program;
        restrictToThread(program.process, process);
        if (options.env === SHARE_ENV) program.process.env = process.env;
        this.#schedule('worker online', () => this.emit('online'));
        void program.onStart?.();
      });
      process.nextTick(() => process.emit('worker', this as never));
      deps.findChannel('worker_threads')?.publish({ worker: this });
    }

    get threadId(): number {
      return this.#id;
    }

    get threadName(): string | null {
      return this.#id === -1 ? null : this.#name;
    }

    get stdin(): null {
      return null;
    }

    get stdout(): PassThrough {
      return this.#stdout;
    }

    get stderr(): PassThrough {
      return this.#stderr;
    }

    get resourceLimits(): object {
      return this.#id === -1 ? {} : { ...this.#resourceLimits };
    }

    cpuUsage(previous?: NodeJS.CpuUsage): Promise<unknown> {
      const usage = process.cpuUsage(previous);
      return this.#ask((own) => own?.threadCpuUsage(previous) ?? usage);
    }

    getHeapStatistics(): Promise<unknown> {
      return this.#ask(() => process.getBuiltinModule('v8').getHeapStatistics());
    }

    /** Answers in a later event, as the thread would. */
    async #ask(answer: (own: NodeJS.Process | undefined) => unknown): Promise<unknown> {
      if (this.#id === -1) throw createNodeError('ERR_WORKER_NOT_RUNNING');
      await new Promise<void>((resolve) => {
        this.#schedule('message', resolve);
      });
      return answer(this.#thread.program?.process);
    }

    async [Symbol.asyncDispose](): Promise<void> {
      await this.terminate();
    }

    /** As in Node.js, a `message` listener keeps the parent alive, unless `unref` follows it. */
    #forwardMessages(): void {
      const port = this.#port;
      port.on('message', (message) => this.emit('message', message));
      port.unref();
      this.on('newListener', (name: string) => {
        if (name === 'message' && this.listenerCount(name) === 0) port.ref();
      });
      this.on('removeListener', (name: string) => {
        if (name === 'message' && this.listenerCount(name) === 0) port.unref();
      });
    }

    #reportExit(exitCode: number, uncaught: { readonly error: unknown } | null): void {
      if (uncaught !== null)
        this.#schedule('worker error', () => this.emit('error', cloneError(uncaught.error)));
      this.#schedule('worker exit', () => {
        this.#task.end();
        this.#port.close();
        this.stdout.end();
        this.stderr.end();
        this.#id = -1;
        this.emit('exit', exitCode);
      });
    }

    postMessage(...args: Parameters<InstanceType<Ports['MessagePort']>['postMessage']>): void {
      this.#port.postMessage(...args);
    }

    terminate(): Promise<number | undefined> {
      if (this.#id === -1) return Promise.resolve(undefined);
      this.#schedule('worker terminate', () => {
        this.#thread.end(1);
      });
      return new Promise((resolve) => this.once('exit', resolve));
    }

    ref(): void {
      this.#task.ref();
      this.#port.ref();
    }

    unref(): void {
      this.#task.unref();
      this.#port.unref();
    }
  };
}

/** Removes from a thread's `process` what concerns the whole process. */
function restrictToThread(own: NodeJS.Process, parent: NodeJS.Process): void {
  const disable = (operation: string): (() => never) =>
    Object.assign(
      () => {
        throw createNodeError('ERR_WORKER_UNSUPPORTED_OPERATION', operation);
      },
      { disabled: true },
    );
  own.off('newListener', rejectUncatchableSignal);
  Object.assign(own, {
    pid: parent.pid,
    kill: parent.kill.bind(parent),
    cwd: () => parent.cwd(),
    abort: disable('process.abort()'),
    chdir: disable('process.chdir()'),
    umask: (mask?: number) =>
      mask === undefined ? parent.umask(mask as never) : disable('Setting process.umask()')(),
  });
}

function validateOptions(
  script: unknown,
  { execArgv, argv, env, name, eval: isEval }: WorkerOptions,
): void {
  if (execArgv) validate('Array', execArgv, 'options.execArgv');
  if (argv) validate('Array', argv, 'options.argv');
  if (isEval && typeof script !== 'string')
    throw createNodeError(
      'ERR_INVALID_ARG_VALUE',
      'options.eval',
      isEval,
      "must be false when 'filename' is not a string",
    );
  if (typeof script !== 'string' && !(script instanceof URL))
    throw createNodeError('ERR_INVALID_ARG_TYPE', 'filename', ['string', 'URL'], script);
  if (env != null && env !== SHARE_ENV) validate('Object', env, 'options.env');
  if (name) validate('String', name, 'options.name');
}

function resolveScript(script: string | URL, cwd: string): string {
  if (typeof script !== 'string') return fileUrlToPosixPath(script);
  if (isAbsolute(script) || /^\.\.?[\\/]/.test(script)) return resolve(cwd, script);
  throw createNodeError('ERR_WORKER_PATH', script);
}

function noteLimits({ host }: ProcessContext, { execArgv, resourceLimits }: WorkerOptions): void {
  const { name, simulation } = host;
  // The threads of a log transport share nothing but their queue.
  if (findCaller().packageName !== 'thread-stream')
    simulation.limits.note({
      kind: 'worker-threads',
      message: `${name} starts a worker thread. Threads take turns between callbacks in the simulation, so races on shared memory are not tested.`,
    });
  if ((execArgv?.length ?? 0) > 0 || Object.keys(resourceLimits ?? {}).length > 0)
    simulation.limits.note({
      kind: 'worker-options',
      message: `${name} passes execArgv or resourceLimits to a worker thread. They have no effect in the simulation.`,
    });
}
