import type { Readable } from 'node:stream';

import type { EventLoop } from './event-loop.ts';
import type { Request } from './stream-writes.ts';

/** Headers as Node.js encodes them: `name\0value\0flag` for each, and the header count. */
export type HeaderList = readonly [text: string, count: number];

type Callback = (this: object, ...args: unknown[]) => unknown;

/** The callbacks that Node.js passes to `setCallbackFunctions`, in argument order. */
export const CALLBACKS = [
  ...(['error', 'priority', 'settings', 'ping', 'headers', 'frameError'] as const),
  ...(['goaway', 'altsvc', 'origin', 'trailers', 'streamClose'] as const),
] as const;

/** The indexes into `streamBaseState`. */
export interface StreamStateIndexes {
  readonly kReadBytesOrError: number;
  readonly kArrayBufferOffset: number;
  readonly kBytesWritten: number;
  readonly kLastWriteWasAsync: number;
}

/** The state that all HTTP/2 sessions of a process share. */
export interface Http2Context {
  readonly loop: EventLoop;
  /** Returns the socket that owns a handle. */
  readonly socketOf: (handle: object) => Readable | undefined;
  readonly state: Int32Array;
  readonly indexes: StreamStateIndexes;
  readonly WriteWrap: new () => Request;
  readonly callbacks: Readonly<Record<(typeof CALLBACKS)[number], Callback>>;
  readonly settingsBuffer: Uint32Array;
  readonly sessionState: Float64Array;
  readonly streamState: Float64Array;
  /**
   * Calls into JavaScript. If this is the outermost call, pending ticks and promise jobs run
   * afterward.
   */
  readonly call: <T>(work: () => T) => T;
  /**
   * Runs `work` as a callback from the event loop, so that each `call` in it is an outermost call.
   */
  readonly fromLoop: (work: () => void) => void;
}
