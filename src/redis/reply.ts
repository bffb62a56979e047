/**
 * A Redis reply: a bulk string, integer, nil (null), array, status or error. An integer outside the
 * safe range is stored as a string of digits. A nil array is also null.
 */
export type Reply =
  | string
  | number
  | null
  | readonly Reply[]
  | { readonly integer: string }
  | { readonly simple: string }
  | ErrorReply;

export interface ErrorReply {
  readonly error: string;
}

export const NIL: Reply = null;
export const OK: Reply = { simple: 'OK' };

export function error(text: string): ErrorReply {
  return { error: text };
}

export function isOk(reply: Reply): boolean {
  return typeof reply === 'object' && reply !== null && 'simple' in reply && reply.simple === 'OK';
}

/**
 * Returns true for the error that EVALSHA gives for an unknown script, for example after a restart.
 */
export function isNoScript(reply: Reply): boolean {
  return isError(reply) && reply.error.startsWith('NOSCRIPT');
}

export function isError(reply: Reply): reply is ErrorReply {
  return typeof reply === 'object' && reply !== null && 'error' in reply;
}
