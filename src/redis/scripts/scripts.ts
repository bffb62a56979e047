// Overview: The Lua scripts of the lock clients, reimplemented in TypeScript and called by name.

import { fairScripts } from './fair-scripts.ts';
import { formatFloat } from '../floats.ts';
import { fromLua, luaNumber, toLua } from './lua-numbers.ts';
import { error, isError, NIL, OK, type Reply } from '../reply.ts';

/**
 * Scripts that lock several keys atomically with one value, as node-redlock does for a list of
 * resources.
 */
const setScripts: Readonly<Record<string, Script>> = {
  /** Sets all keys and returns OK if none exists, otherwise returns nil. Args: value, ttl ms. */
  'acquire-all': (call, keys, [value, ttlMs]) => {
    if ((call('EXISTS', ...keys) as number) > 0) return NIL;
    for (const key of keys) call('SET', key, value!, 'PX', ttlMs!);
    return OK;
  },
  /** Deletes the keys that hold this value and returns their number. */
  'release-all': (call, keys, [value]) => {
    let deleted = 0;
    for (const key of keys) if (call('GET', key) === value) deleted += call('DEL', key) as number;
    return deleted;
  },
  /**
   * Renews all TTLs and returns 1 if every key holds this value, otherwise returns 0. Args: value,
   * ttl ms.
   */
  'extend-all': (call, keys, [value, ttlMs]) => {
    if (keys.some((key) => call('GET', key) !== value)) return 0;
    for (const key of keys) call('PEXPIRE', key, ttlMs!);
    return 1;
  },
};

export type Call = (...command: string[]) => Reply;
export type Script = (call: Call, keys: readonly string[], args: readonly string[]) => Reply;

/**
 * The server-side scripts of the lock clients, by name. A real server identifies a script by the
 * SHA-1 of its Lua source. As in Redis, each script runs atomically.
 */
const byName: Readonly<Record<string, Script>> = {
  /**
   * Acquires the lock and increments its counter atomically, like Redisson's fenced lock. Returns
   * the fencing token, or nil if the lock is held.
   */
  acquire: (call, [key, counter], [value, ttlMs]) =>
    call('SET', key!, value!, 'NX', 'PX', ttlMs!) === null ? null : call('INCR', counter!),
  release,
  /**
   * Renews the TTL and returns 1 if the key holds this value, otherwise returns 0. Never creates
   * the key.
   */
  extend: (call, [key], [value, ttlMs]) =>
    call('GET', key!) === value ? call('PEXPIRE', key!, ttlMs!) : 0,
  /**
   * Like `extend`, but also re-creates a missing key. Returns 0 only if another value holds the
   * lock.
   */
  'extend-or-take': (call, [key], [value, ttlMs]) => {
    const holder = call('GET', key!);
    if (holder !== null && holder !== value) return 0;
    call('SET', key!, value!, 'PX', ttlMs!);
    return 1;
  },
  /** Raises the counter to at least the given number and returns its new value. */
  fence: (call, keys, args) => {
    const key = keys[0]!;
    const current = luaNumber((call('GET', key) as string | null) ?? '0');
    const next = luaNumber(args[0]);
    if (current === null || next === null)
      return error(
        `ERR user_script:1: bad argument #${current === null ? 1 : 2} to 'max' (number expected, got nil)`,
      );
    const maximum = next > current ? next : current;
    call('SET', key, formatFloat(maximum));
    return maximum;
  },
  /** Raises the counter to the given token and returns it, or returns 0 if it is not higher. */
  'claim-token': (call, [key], [token]) => {
    const current = luaNumber((call('GET', key!) as string | null) ?? '0');
    const next = luaNumber(token);
    if (current === null || next === null || next <= current) return 0;
    call('SET', key!, token!);
    return next;
  },
  /** Runs SET NX PX, and returns the remaining TTL in ms if the key exists. Args: value, ttl ms. */
  'try-acquire': (call, [key], [value, ttlMs]) =>
    call('SET', key!, value!, 'NX', 'PX', ttlMs!) ?? call('PTTL', key!),
  /** Like `release`, and also publishes on the channel. Args: value, channel. */
  'release-and-tell': (call, keys, args) => {
    const released = release(call, keys, args);
    if (released === 1) call('PUBLISH', args[1]!, 'released');
    return released;
  },
  ...setScripts,
  ...fairScripts,
};

/**
 * This is a Map because a client could send a name such as `constructor`, which every object has.
 */
export const scripts: ReadonlyMap<string, Script> = new Map(Object.entries(byName));

/** Deletes the key and returns 1 if it holds this value, otherwise returns 0. */
function release(call: Call, keys: readonly string[], args: readonly string[]): Reply {
  return call('GET', keys[0]!) === args[0] ? call('DEL', keys[0]!) : 0;
}

/** Carries a command's error reply out of the script. */
class ScriptAborted extends Error {
  readonly reply: Reply;
  constructor(reply: Reply) {
    super('a command in the script failed');
    this.reply = reply;
  }
}

/** Redis words these errors differently for commands that a script calls. */
const ARITY_PREFIX = 'ERR wrong number of arguments';
const INVALID_ARGUMENT = error('ERR Lua redis lib command arguments must be strings or integers');
const ARITY = error('ERR Wrong number of args calling Redis command from script');

/**
 * Runs a script. As with `redis.call`, an error reply aborts the script without rolling back its
 * earlier writes.
 */
export function runScript(
  script: Script,
  call: Call,
  keys: readonly string[],
  args: readonly string[],
): Reply {
  const orAbort: Call = (...command) => {
    // The caller omitted a key or an argument.
    if ((command as readonly unknown[]).includes(undefined))
      throw new ScriptAborted(INVALID_ARGUMENT);
    const reply = call(...command);
    if (isError(reply))
      throw new ScriptAborted(reply.error.startsWith(ARITY_PREFIX) ? ARITY : reply);
    return toLua(reply);
  };
  try {
    return fromLua(script(orAbort, keys, args));
  } catch (thrown) {
    if (thrown instanceof ScriptAborted) return thrown.reply;
    throw thrown;
  }
}
