import { EventEmitter } from 'node:events';
import { isAbsolute, resolve } from 'node:path/posix';
import { PassThrough } from 'node:stream';
import { SHARE_ENV, type WorkerOptions } from 'node:worker_threads';

import { ProcessExit } from '../../../sim/index.ts';
import { findCaller } from '../caller.ts';
import { packMessage } from '../globals/message-clone.ts';
import { defineMessagePorts, type Ports } from '../globals/message-ports.ts';
import type { ProcessContext } from '../process-context.ts';
import { createChildPrint, NO_PRELOADS, toEnv, type ChildDeps } from './child-program.ts';
import type { WorkerThread } from './worker-thread.ts';
import { fileUrlToPosixPath } from '../../node-internals/index.ts';

interface ModuleDeps extends ChildDeps {
  /** Throws the error for a kind of worker that is not simulated. */
  readonly refuse: () => never;
}

/** Creates the exports of `node:worker_threads` that depend on the thread. */
export function createWorkerExports(deps: ModuleDeps): Record<string, unknown> {
  const { unpack, ...ports } = defineMessagePorts(deps.loop);
  const { environment = new Map<unknown, unknown>(), ...own } = (deps.thread?.connect(
    unpack,
    deps.process,
  ) ?? {}) as { readonly environment?: Map<unknown, unknown> };
  return {
    ...ports,
    // The host's values differ in a campaign, which runs in a real worker.
    isMainThread: true,
    threadId: 0,
    parentPort: null,
    workerData: null,
    resourceLimits: {},
    ...own,
    Worker: defineWorker(deps, ports.MessageChannel, environment),
    getEnvironmentData: (key: unknown) => environment.get(key),
    setEnvironmentData: (key: unknown, value: unknown) => {
      if (value === undefined) environment.delete(key);
      else environment.set(key, value);
    },
  };
}

function defineWorker(
  deps: ModuleDeps,
  MessageChannel: Ports['MessageChannel'],
  environment: ReadonlyMap<unknown, unknown>,
): unknown {
  const { context, group, loop, process } = deps;

  return class Worker extends EventEmitter {
    threadId: number;
    readonly stdin = null;
    readonly stdout = new PassThrough();
    readonly stderr = new PassThrough();
    readonly resourceLimits = {};
    readonly #thread: WorkerThread;
    readonly #port: InstanceType<Ports['MessagePort']>;
    readonly #task = loop.task();

    constructor(script: string | URL, options: WorkerOptions = {}) {
      super();
      if (context.hasEnded) throw new ProcessExit('the process has ended');
      if (options.stdin === true || String(script).startsWith('data:')) deps.refuse();
      const isEval = options.eval === true;
      const cwd = process.cwd();
      const entry = isEval ? resolve(cwd, '[worker eval].cjs') : resolveScript(script, cwd);
      const { port1, port2 } = new MessageChannel();
      this.threadId = group.startedCount + 1;
      const { workerData } = options as { readonly workerData?: unknown };
      const exports = packMessage(
        {
          isMainThread: false,
          threadId: this.threadId,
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
        const start = { context: thread.context, group, print, source, connect };
        const program = deps.createProgram({ entry, argv, env, cwd, preloads: NO_PRELOADS }, start);
        thread.program = program;
        // Signals go to the whole process.
        Object.assign(program.process, { pid: process.pid, kill: process.kill.bind(process) });
        if (options.env === SHARE_ENV) program.process.env = process.env;
        loop.scheduleCallback('worker online', () => this.emit('online'));
        void program.onStart?.();
      });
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
        loop.scheduleCallback('worker error', () => this.emit('error', uncaught.error));
      loop.scheduleCallback('worker exit', () => {
        this.#task.end();
        this.#port.close();
        this.stdout.end();
        this.stderr.end();
        this.threadId = -1;
        this.emit('exit', exitCode);
      });
    }

    postMessage(...args: Parameters<InstanceType<Ports['MessagePort']>['postMessage']>): void {
      this.#port.postMessage(...args);
    }

    terminate(): Promise<number | undefined> {
      if (this.threadId === -1) return Promise.resolve(undefined);
      loop.scheduleCallback('worker terminate', () => {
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

function resolveScript(script: string | URL, cwd: string): string {
  if (typeof script !== 'string') return fileUrlToPosixPath(script);
  if (isAbsolute(script) || /^\.\.?[\\/]/.test(script)) return resolve(cwd, script);
  const message = `The worker script or module filename must be an absolute path or a relative path starting with './' or '../'. Received ${JSON.stringify(script)}`;
  throw Object.assign(new TypeError(message), { code: 'ERR_WORKER_PATH' });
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
