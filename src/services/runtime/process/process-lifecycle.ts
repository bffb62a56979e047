import {
  drainMicrotasks,
  ProcessExit,
  type NodeHost,
  type UncaughtOrigin,
} from '../../../sim/index.ts';
import type { ThreadGroup } from '../worker-threads/thread-group.ts';
import type { ExceptionCapture } from './exception-capture.ts';
import { toExitStatus } from './process-object.ts';
import { toRejectionError } from './rejection-error.ts';
import { SIGNALS } from './signals.ts';

/** Signals that are ignored unless the process has a listener. */
const IGNORED = ['SIGCHLD', 'SIGCONT', 'SIGURG', 'SIGWINCH'];
const SIGNAL_CODE = 128;
/** Exit code when the entry module's top-level await never settles. */
const UNSETTLED = 13;
/** Exit code when an `uncaughtException` listener throws. */
const FAILED_LISTENER = 7;

type Emit = (name: string, ...args: unknown[]) => boolean;

/** An uncaught error, which may be any value. */
export interface Crash {
  readonly error: unknown;
}

export interface LifecycleDeps {
  readonly host: NodeHost;
  readonly process: NodeJS.Process;
  readonly capture: ExceptionCapture;
  /** Null in a worker thread. */
  readonly threads: ThreadGroup | null;
  /** Returns true if pending work keeps the event loop alive. */
  readonly isBusy: () => boolean;
  /** Runs a callback in a separate event. */
  readonly later: (name: string, callback: () => void) => void;
  /**
   * Called when the process ends, after its last output, with the error that ended it. Returns true
   * if the node stays up, because its command has further steps.
   */
  readonly onEnd: (crash: Crash | null) => boolean;
}

/**
 * Implements the ways in which a process ends: `process.exit`, a signal, an uncaught exception, or
 * an empty event loop.
 */
export class ProcessLifecycle {
  /** True while the entry module is suspended at a top-level await. */
  isLoading = false;
  /** Null while the process is running, or if it was killed. */
  exitCode: number | null = null;
  exitSignal: string | undefined;
  readonly #deps: LifecycleDeps;
  readonly #incarnation: number;
  readonly #emit: Emit;
  #isExiting = false;

  constructor(deps: LifecycleDeps) {
    this.#deps = deps;
    this.#incarnation = deps.host.incarnation;
    this.#emit = deps.process.emit.bind(deps.process) as Emit;
  }

  get #hasEnded(): boolean {
    const { host } = this.#deps;
    return host.status === 'down' || host.incarnation !== this.#incarnation;
  }

  /**
   * Implements `process.exit`. The process can do no further I/O, even if it catches the exception
   * that unwinds its stack.
   */
  exit(code?: number): never {
    const { process } = this.#deps;
    if (code !== undefined) process.exitCode = code;
    this.#emitExit(toExitStatus(process.exitCode));
    this.#end(toExitStatus(process.exitCode));
    throw new ProcessExit('the process has ended');
  }

  /** Emits `exit` at most once. A listener may still change the exit code. */
  #emitExit(code: number): void {
    if (this.#isExiting || this.#hasEnded) return;
    this.#isExiting = true;
    const { process, threads } = this.#deps;
    Object.assign(process, { _exiting: true });
    if (threads === null || threads.startedCount === 0) this.#emit('exit', code);
    else
      for (const listener of process.rawListeners('exit'))
        threads.runExitListener(() => {
          Reflect.apply(listener, process, [code]);
        });
  }

  #end(code: number, signal?: string): void {
    if (this.#hasEnded) return;
    const { host, threads, onEnd } = this.#deps;
    const end = (): void => {
      if (this.#hasEnded) return;
      this.exitCode = code;
      this.exitSignal = signal;
      if (!onEnd(null))
        host.crash('exit', `${signal === undefined ? '' : `${signal}: `}exit code ${code}`);
    };
    if (threads === null) end();
    else threads.endProcess(end);
  }

  /** Delivers a signal to the process. */
  signal(name: string): void {
    const { process, later } = this.#deps;
    const number = SIGNALS[name as NodeJS.Signals];
    if (process.listenerCount(name) > 0)
      later(name, () => {
        this.#emit(name, name, number);
      });
    else if (!IGNORED.includes(name)) this.#end(SIGNAL_CODE + number, name);
  }

  /**
   * Called after each event, once ticks and promise jobs have run. Exits if the event loop is
   * empty.
   */
  exitIfIdle(): void {
    const { host, process, isBusy } = this.#deps;
    if (this.#hasEnded) return;
    host.loop?.endEvent();
    if (host.program === null || isBusy()) return;
    host.act(() => {
      this.#emit('beforeExit', toExitStatus(process.exitCode));
    });
    drainMicrotasks(host);
    if (host.env === null || isBusy()) return;
    host.act(() => {
      this.exit(this.isLoading && process.exitCode === undefined ? UNSETTLED : undefined);
    });
    // The process also ends if an `exit` listener threw an error that another listener handled.
    this.#end(toExitStatus(process.exitCode));
  }

  /**
   * Dispatches an uncaught error. Returns false if no listener handles it, in which case the
   * process ends.
   */
  handleUncaught(error: unknown, origin: UncaughtOrigin, promise: unknown): boolean {
    const { host, capture, onEnd } = this.#deps;
    if (this.#hasEnded) return true;
    // An error of the entry module has the origin of a rejection, but no promise.
    if (promise !== undefined && this.#emitRejection(error, promise)) return true;
    try {
      const exception = promise === undefined ? error : toRejectionError(error);
      this.#emit('uncaughtExceptionMonitor', exception, origin);
      if (capture.handle(exception)) return true;
      if (this.#emit('uncaughtException', exception, origin)) return true;
      this.exitCode = this.#emitFatalExit();
    } catch (thrown) {
      if (thrown instanceof ProcessExit) return true;
      // An error thrown by a handler is fatal and is not dispatched again.
      this.exitCode = FAILED_LISTENER;
      if (onEnd({ error: thrown })) return true;
      host.onUncaught = undefined;
      host.fail(thrown);
      return true;
    }
    return onEnd({ error });
  }

  /** Returns true if a listener received the rejection. Its own error is an uncaught exception. */
  #emitRejection(reason: unknown, promise: unknown): boolean {
    try {
      return this.#emit('unhandledRejection', reason, promise);
    } catch (thrown) {
      if (!(thrown instanceof ProcessExit)) this.#deps.host.fail(thrown);
      return true;
    }
  }

  /** Emits `exit` after an uncaught exception, and returns the exit code. */
  #emitFatalExit(): number {
    const { process } = this.#deps;
    if (!this.#isExiting) process.exitCode = 1;
    try {
      this.#emitExit(1);
    } catch (thrown) {
      // Node.js reports the first error, and ignores that of an `exit` listener.
      if (thrown instanceof ProcessExit) throw thrown;
    }
    return toExitStatus(process.exitCode ?? 1);
  }
}
