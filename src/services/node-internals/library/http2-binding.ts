import { createRequire } from 'node:module';

import { encodeSettings, SETTING } from '../../wire/index.ts';
import type { EventLoop } from './event-loop.ts';
import { CALLBACKS, type Http2Context, type StreamStateIndexes } from './http2-context.ts';
import { OPTIONS_LENGTH, readOptions } from './http2-options.ts';
import { BIT, FIELD, FIELD_BYTES, Http2Session } from './http2-session.ts';
import { readSettings, SETTINGS_LENGTH, writeSettings } from './http2-settings.ts';
import { Http2StreamHandle } from './http2-stream.ts';
import type { Request } from './stream-writes.ts';

/** The `stream_wrap` binding that `createTcpBindings` returns. */
export interface StreamWrap extends StreamStateIndexes {
  readonly WriteWrap: new () => Request;
  readonly streamBaseState: Int32Array;
}

const STATE_LENGTH = 9;
/** The nghttp2 messages for the error codes that the Node.js library can encounter. */
const ERROR_MESSAGES: Readonly<Record<number, string>> = {
  [-501]: 'Invalid argument',
  [-505]: 'Protocol error',
  [-509]: 'Stream ID is not available',
  [-510]: 'Stream was already closed or invalid',
};
/** The names of HTTP/2 error codes, indexed by code. */
export const ERROR_NAMES: readonly string[] = [
  'NO_ERROR',
  'PROTOCOL_ERROR',
  'INTERNAL_ERROR',
  'FLOW_CONTROL_ERROR',
  'SETTINGS_TIMEOUT',
  'STREAM_CLOSED',
  'FRAME_SIZE_ERROR',
  'REFUSED_STREAM',
  'CANCEL',
  'COMPRESSION_ERROR',
  'CONNECT_ERROR',
  'ENHANCE_YOUR_CALM',
  'INADEQUATE_SECURITY',
  'HTTP_1_1_REQUIRED',
].map((name) => `NGHTTP2_${name}`);
const hostRequire = createRequire(import.meta.url);

/** Implements the `http2` binding in JavaScript, in place of nghttp2. */
export function createHttp2Binding(
  loop: EventLoop,
  wrap: StreamWrap,
  socketOf: Http2Context['socketOf'],
): object {
  const hostHttp2 = hostRequire('node:http2') as typeof import('node:http2');
  const settingsBuffer = new Uint32Array(SETTINGS_LENGTH);
  const optionsBuffer = new Uint32Array(OPTIONS_LENGTH);
  const streamState = new Float64Array(STATE_LENGTH);
  const sessionState = new Float64Array(STATE_LENGTH);
  const callbacks: Record<string, unknown> = {};
  /** The nesting depth of JavaScript callbacks since the event loop made the outermost call. */
  const depth = { ofCalls: 1 };
  const context: Http2Context = {
    loop,
    socketOf,
    state: wrap.streamBaseState,
    indexes: wrap,
    WriteWrap: wrap.WriteWrap,
    callbacks: callbacks as Http2Context['callbacks'],
    settingsBuffer,
    sessionState,
    streamState,
    call: (work) => {
      depth.ofCalls += 1;
      try {
        return work();
      } finally {
        depth.ofCalls -= 1;
        if (depth.ofCalls === 0) {
          depth.ofCalls = 1;
          loop.drainMicrotasks();
          depth.ofCalls = 0;
        }
      }
    },
    fromLoop: (work) => {
      const before = depth.ofCalls;
      depth.ofCalls = 0;
      try {
        work();
      } finally {
        depth.ofCalls = before;
      }
    },
  };

  return {
    constants: hostHttp2.constants,
    nameForErrorCode: ERROR_NAMES,
    nghttp2ErrorString: (code: number) => ERROR_MESSAGES[code] ?? 'Unknown error code',
    settingsBuffer,
    streamState,
    sessionState,
    optionsBuffer,
    kBitfield: FIELD.bits,
    kSessionPriorityListenerCount: FIELD.priorityListeners,
    kSessionFrameErrorListenerCount: FIELD.frameErrorListeners,
    kSessionMaxInvalidFrames: 4,
    kSessionMaxRejectedStreams: 8,
    kSessionUint8FieldCount: FIELD_BYTES,
    kSessionHasRemoteSettingsListeners: BIT.settingsListeners,
    kSessionRemoteSettingsIsUpToDate: BIT.settingsKnown,
    kSessionHasPingListeners: BIT.pingListeners,
    kSessionHasAltsvcListeners: BIT.altsvc,
    Http2Stream: Http2StreamHandle,
    Http2Session: class extends Http2Session {
      constructor(type: number) {
        const isServer = type === 0;
        super(context, isServer, readOptions(optionsBuffer, isServer));
      }
    },
    setCallbackFunctions: (...args: unknown[]) => {
      for (const [at, name] of CALLBACKS.entries()) callbacks[name] = args[at];
    },
    packSettings: () => encodeSettings(readSettings(settingsBuffer)),
    refreshDefaultSettings: () => {
      const defaults = hostHttp2.getDefaultSettings() as Readonly<Record<string, number | boolean>>;
      const values = Object.entries(SETTING).map(
        ([name, setting]) => [setting, Number(defaults[name] ?? false)] as const,
      );
      writeSettings(settingsBuffer, new Map(values));
    },
  };
}
