import { fork, type ChildProcess } from 'node:child_process';
import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';

import { workerPath } from '../../util/index.ts';

export type HostRequest =
  | { readonly url: string; readonly workerData: unknown }
  | { readonly message: unknown };

export type HostEvent =
  | { readonly message: unknown }
  | { readonly stream: 'stdout' | 'stderr'; readonly bytes: Uint8Array }
  | { readonly error: Readonly<Record<'name' | 'message' | 'stack' | 'code', string | undefined>> }
  | { readonly exitCode: number };

/** The subset of `worker_threads.Worker` that {@link IsolatedWorker} also has. */
export interface WorkerLike extends Pick<EventEmitter, 'on' | 'off'> {
  postMessage(message: unknown): void;
  terminate(): Promise<unknown>;
  ref(): void;
  unref(): void;
}

export const OUT_OF_HEAP_CODE = 'ERR_WORKER_OUT_OF_MEMORY';
/** V8 prints this before it aborts for lack of memory. */
const FATAL_ALLOCATION = /out of memory|Fatal JavaScript invalid (?:size|array length)/;
const MAX_LOG_CHARS = 16_384;
/** These signals come from outside. A crash of Node.js itself has another one, such as SIGSEGV. */
const KILL_SIGNALS: readonly unknown[] = ['SIGKILL', 'SIGXCPU', 'SIGTERM'];

export const WORKER_KILLED =
  'a worker process was killed, probably by a limit on CPU time or memory. Raise the limit, or use fewer workers to save memory';

export class WorkerKilledError extends Error {
  override readonly name = 'WorkerKilledError';

  constructor() {
    super(WORKER_KILLED);
  }
}

/**
 * A worker thread in a child process. If one large allocation exceeds a thread's heap, V8 aborts
 * its whole process instead of ending the thread. Here that becomes an ordinary `error` event,
 * followed by `exit`.
 */
export class IsolatedWorker extends EventEmitter implements WorkerLike {
  readonly #child: ChildProcess;
  readonly #closed: Promise<void>;
  /** The stderr of Node.js itself. The worker's own output arrives as messages. */
  #log = '';
  /** Null while the worker is expected to be running. */
  #exitCode: number | null = null;

  constructor(url: URL, workerData: unknown) {
    super();
    this.#child = fork(workerPath('worker-host'), {
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      // The parent already uses the debugger's port.
      execArgv: process.execArgv.filter((flag) => !flag.startsWith('--inspect')),
      // Only the parent should receive Ctrl-C, because it decides what to save.
      detached: process.platform !== 'win32',
    });
    this.#child.stderr!.setEncoding('utf8').on('data', (text: string) => {
      this.#log = (this.#log + text).slice(-MAX_LOG_CHARS);
    });
    this.#child.on('message', (event: HostEvent) => {
      this.#onEvent(event);
    });
    this.#child.on('error', (error) => {
      this.#log += error.message;
    });
    this.#closed = new Promise((resolve) => {
      this.#child.on('close', (code, signal) => {
        if (this.#exitCode === null) this.emit('error', this.#describeCrash(signal ?? code));
        this.emit('exit', this.#exitCode ?? 1);
        resolve();
      });
    });
    this.#child.send({ url: url.href, workerData } satisfies HostRequest);
  }

  postMessage(message: unknown): void {
    this.#child.send({ message } satisfies HostRequest);
  }

  terminate(): Promise<void> {
    this.ref();
    this.#kill(1);
    return this.#closed;
  }

  ref(): void {
    for (const handle of this.#listHandles()) handle?.ref();
  }

  unref(): void {
    for (const handle of this.#listHandles()) handle?.unref();
  }

  #listHandles(): readonly (Pick<WorkerLike, 'ref' | 'unref'> | null | undefined)[] {
    return [this.#child, this.#child.channel, this.#child.stderr as Socket | null];
  }

  #onEvent(event: HostEvent): void {
    if (this.#exitCode !== null) return;
    if ('message' in event) this.emit('message', event.message);
    else if ('stream' in event) process[event.stream].write(event.bytes);
    else if ('error' in event) this.emit('error', Object.assign(new Error(), event.error));
    else this.#kill(event.exitCode);
  }

  /** Database servers notice that their pipe has closed, stop, and remove their directories. */
  #kill(exitCode: number): void {
    this.#exitCode ??= exitCode;
    this.#child.kill('SIGKILL');
  }

  #describeCrash(cause: string | number | null): Error {
    const error = new Error(`a worker process ended unexpectedly (${cause}). ${this.#log}`.trim());
    if (FATAL_ALLOCATION.test(this.#log)) return Object.assign(error, { code: OUT_OF_HEAP_CODE });
    return KILL_SIGNALS.includes(cause) ? new WorkerKilledError() : error;
  }
}
