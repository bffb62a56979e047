// An error of the clients' `http` has its caller's stack, so only this tag tells it from the user's own.

const KEY = Symbol.for('splitbrain.requestFailure');

/** `peer-exited`: the service has exited, and nothing restarts it. */
export type RequestFailure = 'peer-exited' | 'other';

export function tagRequestFailure(error: Error, failure: RequestFailure): Error {
  return Object.defineProperty(error, KEY, { value: failure, configurable: true });
}

export function getRequestFailure(error: unknown): RequestFailure | undefined {
  return Reflect.get(Object(error) as object, KEY) as RequestFailure | undefined;
}
