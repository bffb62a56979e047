// Node.js limits what a callback may do with the connection that calls it, because SQLite would
// otherwise use freed memory.

import type { Connection } from '../../engine/connection.ts';
import type { UserFunction } from '../../engine/functions.ts';
import { createStateError } from './arguments.ts';

type CallbackKind = 'authorizer' | 'function';

/** The innermost callback that is running, by its connection. */
const running = new WeakMap<Connection, CallbackKind | undefined>();

/** Wraps a user's callback, so that the checks below know when it runs. */
export function trackCallback(
  connection: Connection,
  callback: UserFunction,
  kind: CallbackKind = 'function',
): UserFunction {
  return (...args) => {
    const outer = running.get(connection);
    running.set(connection, kind);
    try {
      return callback(...args);
    } finally {
      running.set(connection, outer);
    }
  };
}

export function checkNotAuthorizing(connection: Connection): void {
  if (running.get(connection) === 'authorizer')
    throw createStateError('database cannot be accessed from an authorizer callback');
}

export function checkNotInCallback(
  connection: Connection,
  action: 'closed' | 'deserialized',
): void {
  if (running.get(connection) !== undefined)
    throw createStateError(`database cannot be ${action} while in a callback`);
}
