// Overview: real threads and processes on the host. `host-thread.ts` and `serve-thread.ts` make
// synchronous calls to a worker thread with `Atomics.wait`, so that asynchronous work such as a
// database query takes no simulated time. `isolated-worker.ts` and `worker-host.ts` run a worker in
// a child process, where running out of memory cannot abort the parent.

import { runInThisContext } from 'node:vm';
import { isMainThread, MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import type { MessagePort } from 'node:worker_threads';

import { AmbientGuard, recordIfViolation } from '../../sim/index.ts';
import { HostProgramError } from '../../util/index.ts';

/** Captured at load time, because `Atomics.wait` is replaced during a run. */
const { wait } = Atomics;
/** After waiting this long, a call can be interrupted with Ctrl-C. */
const LONG_CALL_MS = 2_000;
const SIGINT_EXIT_CODE = 130;
/** The global through which the script in `waitInterruptibly` waits. */
const WAIT = Symbol.for('splitbrain/thread-wait');

/** The `workerData` of the thread: its module URL and the channel for calls. */
export interface WorkerChannel {
  readonly url: string;
  readonly port: MessagePort;
  readonly answered: Int32Array<SharedArrayBuffer>;
}
export type ThreadResponse =
  | { readonly value: unknown }
  | { readonly error: string }
  | { readonly programError: string }
  | { readonly exitCause: string };

/**
 * Loads the thread's module, and sends a final message if the thread exits. The caller is blocked
 * while it waits, so it cannot receive the worker's `error` and `exit` events. This is a string
 * because a file could be missing too.
 */
const BOOTSTRAP = `
  const { url, port, answered } = process.getBuiltinModule('node:worker_threads').workerData;
  let cause;
  const fail = (error) => {
    if (error?.name === 'HostProgramError') port.postMessage({ programError: error.message });
    cause = String(error);
    process.exit(1);
  };
  process.on('uncaughtException', fail);
  process.on('exit', (code) => {
    port.postMessage({ exitCause: cause ?? 'it exited with code ' + code });
    Atomics.store(answered, 0, 1);
    Atomics.notify(answered, 0);
  });
  import(url).catch(fail);
`;

/**
 * A worker thread that does real work for a run. A call blocks until the thread responds. No
 * simulated time passes and nothing else runs in the meantime.
 */
export class HostThread {
  readonly #url: string;
  readonly #port: MessagePort;
  readonly #worker: Worker;
  readonly #answered = new Int32Array(new SharedArrayBuffer(4));
  /** Null while the thread runs. */
  #exitCause: string | null = null;
  /** The first call starts the thread's server, which is always slow. */
  #hasStarted = false;

  /** The module at `url` must call `serveThread`. */
  constructor(url: URL) {
    this.#url = url.href;
    [this.#port, this.#worker] = AmbientGuard.runUnguarded(() => {
      const { port1, port2 } = new MessageChannel();
      const workerData: WorkerChannel = { url: this.#url, port: port2, answered: this.#answered };
      const worker = new Worker(BOOTSTRAP, { eval: true, workerData, transferList: [port2] });
      // Let the process exit while the thread is idle.
      worker.unref();
      port1.unref();
      return [port1, worker] as const;
    });
  }

  terminate(): void {
    this.#exitCause = 'it was terminated';
    void AmbientGuard.runUnguarded(() => this.#worker.terminate());
  }

  call<T>(request: object): T {
    return AmbientGuard.runUnguarded(() => {
      if (this.#exitCause === null) {
        this.#port.postMessage(request);
        const response = this.#nextResponse();
        this.#hasStarted ||= !('exitCause' in response);
        if ('value' in response) return response.value as T;
        if ('error' in response) throw recordIfViolation(new Error(response.error));
        if ('programError' in response) throw new HostProgramError(response.programError);
        this.#exitCause = response.exitCause;
      }
      const advice = this.#hasStarted
        ? ''
        : '. If a file is missing, reinstall splitbrain, and do not bundle it.';
      throw new Error(`the worker thread ${this.#url} stopped: ${this.#exitCause}${advice}`);
    });
  }

  /**
   * Loops because the thread notifies after it posts, so a late notification can wake the next call
   * too early.
   */
  #nextResponse(): ThreadResponse {
    for (;;) {
      const received = receiveMessageOnPort(this.#port);
      if (received !== undefined) return received.message as ThreadResponse;
      if (wait(this.#answered, 0, 0, this.#hasStarted ? LONG_CALL_MS : Infinity) === 'timed-out')
        waitInterruptibly(() => wait(this.#answered, 0, 0));
      this.#answered[0] = 0;
    }
  }
}

/**
 * A SIGINT handler cannot run while its thread waits, but Node.js can interrupt a vm script. That
 * discards a signal that is already pending, so short calls do not use it.
 */
function waitInterruptibly(block: () => void): void {
  if (!isMainThread || process.listenerCount('SIGINT') === 0) {
    block();
    return;
  }
  // Under a test runner such as Jest, the script has a different `globalThis`.
  const scriptGlobal = runInThisContext('globalThis') as object;
  const value = (): void => {
    Reflect.deleteProperty(scriptGlobal, WAIT);
    block();
  };
  Object.defineProperty(scriptGlobal, WAIT, { value, configurable: true });
  try {
    runInThisContext(`globalThis[Symbol.for('${WAIT.description!}')]()`, { breakOnSigint: true });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_INTERRUPTED') throw error;
    // The simulation cannot continue without the response.
    process.exit(SIGINT_EXIT_CODE);
  }
}
