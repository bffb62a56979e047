// The parts of the Node.js library that hand-written replacements use, so that their errors and
// protocols are those of the running release.

import { requireShared } from './process-library.ts';

type Validate = (value: unknown, name: string, ...limits: unknown[]) => void;
type Validated =
  | 'Array'
  | 'Boolean'
  | 'Function'
  | 'Int32'
  | 'Integer'
  | 'Number'
  | 'Object'
  | 'String'
  | 'Uint32';

/** Throws the error of Node.js unless `value` has this type. */
export function validate(
  type: Validated,
  value: unknown,
  name: string,
  ...limits: unknown[]
): void {
  const validators = requireShared('internal/validators') as Record<string, Validate>;
  validators[`validate${type}`]!(value, name, ...limits);
}

/** Reads a mode such as `0o644` or `'644'`, or throws the error of Node.js. */
export function parseFileMode(value: unknown, name: string): number {
  const validators = requireShared('internal/validators') as Record<string, unknown>;
  return (validators['parseFileMode'] as typeof parseFileMode)(value, name);
}

/** Creates the error of Node.js that has this code, such as `ERR_MISSING_ARGS`. */
export function createNodeError(code: `ERR_${string}`, ...args: unknown[]): Error {
  const { codes } = requireShared('internal/errors') as {
    codes: Record<string, new (...args: unknown[]) => Error>;
  };
  return new codes[code]!(...args);
}

/** Copies the uncaught error of a worker for its parent, with its properties but not its class. */
export function cloneError(error: unknown): unknown {
  const { serializeError, deserializeError } = requireShared('internal/error_serdes') as Record<
    'serializeError' | 'deserializeError',
    (value: unknown) => unknown
  >;
  return deserializeError(serializeError(error));
}

interface StreamTransfer {
  newCrossRealmReadableStream(writable: WritableStream, port: object): unknown;
  newCrossRealmWritableSink(readable: ReadableStream, port: object): unknown;
  CrossRealmTransformReadableSource: new (port: object, unref: boolean) => object;
  CrossRealmTransformWritableSink: new (port: object, unref: boolean) => object;
}

const loadTransfer = (): StreamTransfer =>
  requireShared('internal/webstreams/transfer') as StreamTransfer;

/** Connects a stream that is being transferred to the port that leads to its new thread. */
export function sendStream(stream: ReadableStream | WritableStream, port: object): void {
  if ('getReader' in stream) loadTransfer().newCrossRealmWritableSink(stream, port);
  else loadTransfer().newCrossRealmReadableStream(stream, port);
}

export function receiveReadableStream(port: object): ReadableStream {
  return new ReadableStream(new (loadTransfer().CrossRealmTransformReadableSource)(port, true));
}

export function receiveWritableStream(port: object): WritableStream {
  return new WritableStream(new (loadTransfer().CrossRealmTransformWritableSink)(port, true));
}
