/** Ends an operation that {@link Recorder} began. Unknown outcomes are `info`, never `fail`. */
export interface OpenOperation {
  ok(value?: unknown): void;
  fail(error?: string): void;
  info(error?: string): void;
}

/** Records what one client node asks and learns; one operation at a time. */
export type Recorder = (f: string, key?: unknown, value?: unknown) => OpenOperation;
