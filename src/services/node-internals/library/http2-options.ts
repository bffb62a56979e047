import { readLibraryFile } from './node-library.ts';

/** The options of a session that native code enforces in Node.js. */
export interface SessionOptions {
  readonly maxSendHeaderBlockLength: number;
  readonly maxHeaderListPairs: number;
  readonly maxOutstandingPings: number;
  readonly maxOutstandingSettings: number;
  /** Whether to drop a received header whose value starts or ends with white space. */
  readonly isStrictAboutWhitespace: boolean;
  readonly connectionWindowSize: number | undefined;
}

/** The indexes into the buffer that the Node.js library shares with the binding. */
const INDEX = { sendBlock: 2, pairs: 5, pings: 6, settings: 7, lenient: 12, window: 13 } as const;
export const OPTIONS_LENGTH = 16;
/** A request has up to four pseudo-headers, and a response has one. */
const MIN_PAIRS = { server: 4, client: 1 };

export function readOptions(buffer: Uint32Array, isServer: boolean): SessionOptions {
  const flagsIndex = findFlagsIndex();
  const read = (index: number): number | undefined =>
    index < flagsIndex && (buffer[flagsIndex]! & (1 << index)) !== 0 ? buffer[index] : undefined;
  return {
    maxSendHeaderBlockLength: read(INDEX.sendBlock) ?? 65_536,
    maxHeaderListPairs: Math.max(
      read(INDEX.pairs) ?? 128,
      MIN_PAIRS[isServer ? 'server' : 'client'],
    ),
    maxOutstandingPings: read(INDEX.pings) ?? 10,
    maxOutstandingSettings: read(INDEX.settings) ?? 10,
    isStrictAboutWhitespace: read(INDEX.lenient) !== 1,
    connectionWindowSize: read(INDEX.window),
  };
}

let cachedFlagsIndex: number | undefined;

/** The bit field that tells which options are set follows the last one, so releases move it. */
function findFlagsIndex(): number {
  return (cachedFlagsIndex ??= Number(
    /IDX_OPTIONS_FLAGS = (\d+)/.exec(readLibraryFile('internal/http2/util'))![1],
  ));
}
