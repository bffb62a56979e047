// Classifies the errors of an adapter, including those that it has wrapped.

import { isError } from '../../util/index.ts';
import { isFetchFailure, isProgrammingError, isSystemError } from '../lifecycle/outage.ts';

/** Lists an error and those that it wraps, apart from the internals of `fetch`. */
function unwrap(error: Error): Error[] {
  const all = new Set([error]);
  for (const outer of all) {
    if (isFetchFailure(outer)) continue;
    const { cause, errors } = outer as Partial<AggregateError>;
    for (const inner of [cause, errors].flat()) if (isError(inner)) all.add(inner);
  }
  return [...all];
}

/** Like `fetch`, some libraries wrap the error of a socket in a `TypeError`. */
export function findProgrammingError(error: Error): Error | undefined {
  return unwrap(error).find((one) => isProgrammingError(one) && !isSystemError(one));
}

export function hasDiskErrorCode(error: Error): boolean {
  return unwrap(error).some(({ code }: NodeJS.ErrnoException) => code === 'EIO');
}

/**
 * Whether a response that was cut short, or a stream that was closed, can explain the error.
 * @standard The errors of V8's `JSON.parse` and of Node.js's web streams
 */
export function isBrokenInput({ name, message, code }: NodeJS.ErrnoException): boolean {
  return (name === 'SyntaxError' && message.includes('JSON')) || code === 'ERR_INVALID_STATE';
}
