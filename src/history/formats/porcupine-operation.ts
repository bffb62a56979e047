import type { Numeric } from '../numeric.ts';

/** What one of Porcupine's `Operation`s asked, and what it was told. */
export interface PorcupineRequest {
  readonly f: unknown;
  readonly key: unknown;
  readonly input: unknown;
  readonly output: unknown;
  readonly status: unknown;
  readonly error: unknown;
}

/** An operation with its place. Moments are compared as they are written: int64, exact, in any one unit. */
export interface PorcupineOperation extends PorcupineRequest {
  readonly client: unknown;
  readonly call: Numeric;
  /** Infinity: nobody knows when, or whether, it happened. */
  readonly return: Numeric;
  /** Beginning and end as the file has them, for people. */
  readonly written: readonly [unknown, unknown];
  readonly callUs: number;
  readonly returnUs: number;
  readonly line: number;
  readonly column: number;
}
