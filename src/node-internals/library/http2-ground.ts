import type { Readable } from 'node:stream';

import type { EventLoop } from './event-loop.ts';
import type { Request } from './stream-writes.ts';

/** `name\0value\0flag` for each header, and their number. */
export type HeaderList = readonly [text: string, count: number];

type Callback = (this: object, ...given: unknown[]) => unknown;

/** What Node's JavaScript wants to be told, in the order in which it hands these over. */
export const CALLBACKS = [
  ...(['error', 'priority', 'settings', 'ping', 'headers', 'frameError'] as const),
  ...(['goaway', 'altsvc', 'origin', 'trailers', 'streamClose'] as const),
] as const;

/** Places in `streamBaseState`, as `tcpBindings` has them. */
export interface StreamPlaces {
  readonly kReadBytesOrError: number;
  readonly kArrayBufferOffset: number;
  readonly kBytesWritten: number;
  readonly kLastWriteWasAsync: number;
}

/** What all connections of a process share. */
export interface Http2Ground {
  readonly loop: EventLoop;
  /** That of which this is the handle. */
  readonly socketOf: (handle: object) => Readable | undefined;
  readonly state: Int32Array;
  readonly places: StreamPlaces;
  readonly WriteWrap: new () => Request;
  readonly callbacks: Readonly<Record<(typeof CALLBACKS)[number], Callback>>;
  readonly settingsBuffer: Uint32Array;
  readonly sessionState: Float64Array;
  readonly streamState: Float64Array;
  /** Calls JavaScript; ticks and promise jobs that it leaves run before anything else, unless a caller is JavaScript itself. */
  readonly call: <T>(work: () => T) => T;
  /** Whatever `work` calls, comes from the event loop. */
  readonly fromLoop: (work: () => void) => void;
}
