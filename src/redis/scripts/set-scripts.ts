import { NIL, OK } from '../reply.ts';
import type { Script } from './scripts.ts';

/**
 * Scripts that lock several keys atomically with one value, as node-redlock does for a list of
 * resources.
 */
export const setScripts: Readonly<Record<string, Script>> = {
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
