import type { Driver } from '../../engine/connection.ts';
import { nameCode, toPrimaryCode } from '../../engine/result-codes.ts';

export type Callback = (...args: unknown[]) => unknown;

export const SQLITE3: Driver = {
  name: 'sqlite3',
  foreignKeys: false,
  doubleQuotedStrings: true,
  cacheKib: 2_000,
  walSynchronous: 'FULL',
  extensions: /^fts[34]\w*$/,
  createError(extendedCode, message) {
    const errno = toPrimaryCode(extendedCode);
    const code = nameCode(errno);
    const error = new Error(`${code}: ${message}`);
    // Errors are created on another thread, so they have no stack.
    error.stack = String(error);
    return Object.assign(error, { errno, code });
  },
};

export function emit(target: object, event: string, ...args: unknown[]): void {
  (target as NodeJS.EventEmitter).emit(event, ...args);
}

/** Calls the callback. Without one, an error becomes an `error` event. */
export function report(
  target: object,
  callback: Callback | undefined,
  error: Error | null,
  ...results: unknown[]
): void {
  if (callback !== undefined) callback.call(target, error, ...(error === null ? results : []));
  else if (error !== null) emit(target, 'error', error);
}

/** Fails calls that will never run. The event is emitted only if none of them has a callback. */
export function reportToAll(
  target: object,
  calls: readonly { readonly callback: Callback | undefined }[],
  error: Error,
): void {
  for (const { callback } of calls) callback?.call(target, error);
  if (calls.every(({ callback }) => callback === undefined)) emit(target, 'error', error);
}

export function readCallback(value: unknown, position: number): Callback | undefined {
  if (value === undefined || typeof value === 'function') return value as Callback | undefined;
  throw new TypeError(`Argument ${position} must be a function`);
}

/** Removes and returns the last argument if it is a function. */
export function popCallback(args: unknown[]): Callback | undefined {
  return typeof args.at(-1) === 'function' ? (args.pop() as Callback) : undefined;
}
