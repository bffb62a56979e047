import { strtod } from '../floats.ts';
import { castToInteger, integerReply, parseSmallInteger } from '../integers.ts';
import type { Reply } from '../reply.ts';

/**
 * Parses like Lua's `tonumber`, which allows surrounding whitespace. Returns null where Lua returns
 * nil.
 */
export function luaNumber(text: string | undefined): number | null {
  if (text === undefined) return null;
  return parseSmallInteger(text) ?? strtod(text.replace(/^[ \t-\r]+|[ \t-\r]+$/g, ''));
}

/** Converts a command's reply for a script. Lua has only doubles, so large integers are rounded. */
export function toLua(reply: Reply): Reply {
  return typeof reply === 'object' && reply !== null && 'integer' in reply
    ? Number(reply.integer)
    : reply;
}

/** Converts a script's result for the client. Redis truncates a double to a 64-bit integer. */
export function fromLua(reply: Reply): Reply {
  // Adding 0 turns -0 into 0.
  if (typeof reply === 'number')
    return Number.isSafeInteger(reply) ? reply + 0 : integerReply(castToInteger(reply));
  return Array.isArray(reply) ? (reply as readonly Reply[]).map(fromLua) : reply;
}
