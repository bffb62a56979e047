/**
 * Completes an operation that a `Recorder` started. If the outcome is unknown, call `info()`, not
 * `fail()`.
 */
export interface OpenOperation {
  ok(value?: unknown): void;
  fail(error?: string): void;
  info(error?: string): void;
}

/**
 * Records the start of a client operation in the history. A client can have one open operation at a
 * time.
 */
export type Recorder = (f: string, key?: unknown, value?: unknown) => OpenOperation;
