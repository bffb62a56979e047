import { constants } from 'node:os';

import type { NodeHost, UncaughtOrigin } from '../../../sim/engine/node-host.ts';
import { ProcessExit } from '../../../sim/engine/ports.ts';
import { settle } from '../../../sim/engine/settle.ts';
import type { ExceptionCapture } from './exception-capture.ts';
import { codeOf } from './process-object.ts';

/** Signals that a process takes no notice of, unless it listens. */
const IGNORED = ['SIGCHLD', 'SIGCONT', 'SIGURG', 'SIGWINCH'];
const SIGNAL_CODE = 128;
/** Of a process that ends while its entry still waits at top level. */
const UNSETTLED = 13;
/** Of one whose listener for exceptions has thrown one. */
const FAILED_LISTENER = 7;

type Emit = (name: string, ...given: unknown[]) => boolean;

export interface LifeParts {
  readonly host: NodeHost;
  readonly process: NodeJS.Process;
  readonly capture: ExceptionCapture;
  /** Whether anything is under way for which the process goes on. */
  readonly isBusy: () => boolean;
  /** As an event of its own. */
  readonly later: (name: string, tell: () => void) => void;
  /** What it has printed is complete. */
  readonly onEnd: () => void;
}

/** How a process comes to its end: by itself, by a signal, by what nobody caught, or because nothing is left to do. */
export class ProcessLife {
  /** The entry has begun to wait at top level, and has not gone on to its end. */
  isLoading = false;
  /** Null: it goes on, or was killed. */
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

  /** `process.exit`: from here on the doors of the process lead nowhere, also if it swallows the exception by which it leaves. */
  exit(code?: number): never {
    const { process } = this.#parts;
    if (code !== undefined) process.exitCode = code;
    this.#sayGoodbye(codeOf(process.exitCode));
    this.#end(codeOf(process.exitCode));
    throw new ProcessExit('the process has ended');
  }

  /** Once; a listener may still change the code. */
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

  /** A signal that reaches the process. */
  signal(name: string): void {
    const { process, later } = this.#parts;
    const number = constants.signals[name as NodeJS.Signals];
    if (process.listenerCount(name) > 0)
      later(name, () => {
        this.#emit(name, name, number);
      });
    else if (!IGNORED.includes(name)) this.#end(SIGNAL_CODE + number, `${name}: `);
  }

  /** After each event, when its ticks and promise jobs have run. */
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

  /** Whether the program listens for what nobody caught. If it does not, that is its end. */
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
      // Who fails while it handles a failure is asked no more.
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
