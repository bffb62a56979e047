import { constants } from 'node:os';

import type { NodeHost, UncaughtOrigin } from '../../../sim/engine/node-host.ts';
import { ProcessExit } from '../../../sim/engine/ports.ts';
import { settle } from '../../../sim/engine/settle.ts';
import type { ExceptionCapture } from './exception-capture.ts';
import { codeOf } from './process-object.ts';

/** Signals that are ignored unless the process has a listener. */
const IGNORED = ['SIGCHLD', 'SIGCONT', 'SIGURG', 'SIGWINCH'];
const SIGNAL_CODE = 128;
/** Exit code when the entry module's top-level await never settles. */
const UNSETTLED = 13;
/** Exit code when an `uncaughtException` listener throws. */
const FAILED_LISTENER = 7;

type Emit = (name: string, ...given: unknown[]) => boolean;

export interface LifeParts {
  readonly host: NodeHost;
  readonly process: NodeJS.Process;
  readonly capture: ExceptionCapture;
  /** Returns true if pending work keeps the event loop alive. */
  readonly isBusy: () => boolean;
  /** Runs a callback in a separate event. */
  readonly later: (name: string, tell: () => void) => void;
  /** Called when the process ends, after its last output. */
  readonly onEnd: () => void;
}

/**
 * Implements the ways in which a process ends: `process.exit`, a signal, an uncaught exception, or
 * an empty event loop.
 */
export class ProcessLife {
  /** True while the entry module is suspended at a top-level await. */
  isLoading = false;
  /** Null while the process is running, or if it was killed. */
  exitCode: number | null = null;
  readonly #parts: LifeParts;
  readonly #incarnation: number;
  readonly #emit: Emit;
  #isExiting = false;

  constructor(parts: LifeParts) {
    this.#parts = parts;
    this.#incarnation = parts.host.incarnation;
    this.#emit = parts.process.emit.bind(parts.process) as Emit;
  }

  get #isOver(): boolean {
    const { host } = this.#parts;
    return host.status === 'down' || host.incarnation !== this.#incarnation;
  }

  /**
   * Implements `process.exit`. The process can do no further I/O, even if it catches the exception
   * that unwinds its stack.
   */
  exit(code?: number): never {
    const { process } = this.#parts;
    if (code !== undefined) process.exitCode = code;
    this.#sayGoodbye(codeOf(process.exitCode));
    this.#end(codeOf(process.exitCode));
    throw new ProcessExit('the process has ended');
  }

  /** Emits `exit` at most once. A listener may still change the exit code. */
  #sayGoodbye(code: number): void {
    if (this.#isExiting || this.#isOver) return;
    this.#isExiting = true;
    this.#emit('exit', code);
  }

  #end(code: number, signal = ''): void {
    if (this.#isOver) return;
    this.exitCode = code;
    this.#parts.onEnd();
    this.#parts.host.crash('exit', `${signal}exit code ${code}`);
  }

  /** Delivers a signal to the process. */
  signal(name: string): void {
    const { process, later } = this.#parts;
    const number = constants.signals[name as NodeJS.Signals];
    if (process.listenerCount(name) > 0)
      later(name, () => {
        this.#emit(name, name, number);
      });
    else if (!IGNORED.includes(name)) this.#end(SIGNAL_CODE + number, `${name}: `);
  }

  /**
   * Called after each event, once ticks and promise jobs have run. Exits if the event loop is
   * empty.
   */
  quiet(): void {
    const { host, process, isBusy } = this.#parts;
    if (this.#isOver) return;
    host.loop?.endEvent();
    if (host.program === null || isBusy()) return;
    host.act(() => {
      this.#emit('beforeExit', codeOf(process.exitCode));
    });
    settle(host);
    if (host.env === null || isBusy()) return;
    host.act(() => {
      this.exit(this.isLoading && process.exitCode === undefined ? UNSETTLED : undefined);
    });
  }

  /**
   * Dispatches an uncaught error. Returns false if no listener handles it, in which case the
   * process ends.
   */
  uncaught(error: unknown, origin: UncaughtOrigin, promise: unknown): boolean {
    const { host, process, onEnd } = this.#parts;
    if (this.#isOver) return true;
    try {
      if (origin === 'unhandledRejection' && this.#emit(origin, error, promise)) return true;
      this.#emit('uncaughtExceptionMonitor', error, origin);
      if (this.#parts.capture.handle(error)) return true;
      if (this.#emit('uncaughtException', error, origin)) return true;
      process.exitCode = 1;
      this.#sayGoodbye(1);
      this.exitCode = codeOf(process.exitCode);
    } catch (thrown) {
      if (thrown instanceof ProcessExit) return true;
      // An error thrown by a handler is fatal and is not dispatched again.
      this.exitCode = FAILED_LISTENER;
      host.onUncaught = undefined;
      onEnd();
      host.fail(thrown);
      return true;
    }
    onEnd();
    return false;
  }
}
