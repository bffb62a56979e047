import { createNodeError, validate } from '../../node-internals/index.ts';

type Capture = (error: unknown) => unknown;

/** The callbacks that receive an uncaught exception instead of the `uncaughtException` event. */
export class ExceptionCapture {
  #main: Capture | null = null;
  #added: Capture[] = [];

  /** The functions of `process` that manage the callbacks. */
  readonly api: Readonly<Record<string, unknown>> = {
    hasUncaughtExceptionCaptureCallback: () => this.#main !== null,
    setUncaughtExceptionCaptureCallback: (capture: Capture | null) => {
      if (capture !== null) validate('Function', capture, 'fn');
      if (capture !== null && this.#main !== null)
        throw createNodeError('ERR_UNCAUGHT_EXCEPTION_CAPTURE_ALREADY_SET');
      this.#main = capture;
    },
    addUncaughtExceptionCaptureCallback: (capture: Capture) => {
      validate('Function', capture, 'fn');
      this.#added.unshift(capture);
    },
  };

  /** Returns whether a callback has handled the error. */
  handle(error: unknown): boolean {
    if (this.#main === null) return this.#added.some((capture) => capture(error) === true);
    this.#main(error);
    return true;
  }

  reset(): void {
    this.#main = null;
    this.#added = [];
  }
}
