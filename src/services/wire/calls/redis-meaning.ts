// https://redis.io/docs/latest/commands/. A conformance test compares this with `COMMAND`.
// @standard Redis's commands

import {
  isWriteAccess,
  type Call,
  type DataAccess,
  type RequestMeaning,
} from '../../../sim/index.ts';
import { findCommandKeys } from '../redis-keys.ts';
import { indexByName } from './call-text.ts';

/** The commands that have no keys, and the others that do more than touch theirs. */
const MEANINGS = indexByName<RequestMeaning>([
  ['CLUSTER ECHO INFO PING ROLE SENTINEL', { effect: 'none', routine: 'heartbeat' }],
  ['ASKING AUTH COMMAND QUIT READONLY READWRITE SELECT', { effect: 'none', routine: 'setup' }],
  ['CLIENT HELLO', { effect: 'none', routine: 'optional' }],
  ['MULTI', { effect: 'none', boundaries: ['begin'] }],
  ['EXEC', { effect: 'write', boundaries: ['commit'] }],
  ['DISCARD RESET', { effect: 'none', boundaries: ['rollback'] }],
  ['DBSIZE KEYS PUBSUB RANDOMKEY SCAN', { effect: 'read' }],
  ['FLUSHALL FLUSHDB SWAPDB', { effect: 'write' }],
]);

/** The access of a command to its keys. The default is `update`. */
const MODES = indexByName<DataAccess['mode']>([
  [
    'BITCOUNT BITFIELD_RO BITPOS DUMP EVALSHA_RO EVAL_RO EXISTS EXPIRETIME FCALL_RO GEODIST ' +
      'GEOHASH GEOPOS GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GET GETBIT GETRANGE HEXISTS ' +
      'HGET HGETALL HKEYS HLEN HMGET HRANDFIELD HSCAN HSTRLEN HVALS LCS LINDEX LLEN LPOS LRANGE ' +
      'MEMORY MGET OBJECT PEXPIRETIME PFCOUNT PTTL SCARD SDIFF SINTER SINTERCARD SISMEMBER ' +
      'SMEMBERS SMISMEMBER SORT_RO SRANDMEMBER SSCAN STRLEN SUBSTR SUNION TOUCH TTL TYPE XINFO ' +
      'XLEN XPENDING XRANGE XREAD XREVRANGE ZCARD ZCOUNT ZDIFF ZINTER ZINTERCARD ZLEXCOUNT ' +
      'ZMSCORE ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANK ZREVRANGE ZREVRANGEBYLEX ' +
      'ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION',
    'read',
  ],
  ['WATCH', 'lock'],
  ['MSET PSETEX SET SETEX', 'replace'],
  ['DEL GETDEL UNLINK', 'delete'],
]);

/** These write their first key, and read the others. */
const STORES = /STORE$|^(?:BITOP|PFMERGE)$/;
/** These read their first key, and write the second. */
const COPIES = /^(?:COPY|SORT|GEORADIUS)/;
const TAKES_WORK = /^(?:B[LRZ](?:M?POP|MOVE)|XREAD)/;

/** `name` is in upper case. */
export function findRedisMeaning(name: string, args: readonly string[]): RequestMeaning {
  // A client can fall back to RESP2, but it cannot continue without its login.
  const isLogin = name === 'HELLO' && args.some((arg) => arg.toUpperCase() === 'AUTH');
  const known = MEANINGS.get(isLogin ? 'AUTH' : name);
  if (known !== undefined) return known;
  if (/^[PS]?UNSUBSCRIBE$/.test(name))
    return { effect: 'none', intake: { step: 'unsubscribe', source: name.replace('UN', '') } };
  if (/^S?PUBLISH$/.test(name))
    return { effect: 'write', data: [{ mode: 'insert', table: args[0] ?? '', key: null }] };
  if (/^[PS]?SUBSCRIBE$/.test(name)) {
    const data = args.map((table) => ({ mode: 'read', table, key: null }) as const);
    return { effect: 'read', data, intake: { step: 'subscribe', source: name } };
  }
  const mode = MODES.get(name) ?? 'update';
  const data = findCommandKeys([name, ...args]).map((key, at): DataAccess => {
    const isSource = COPIES.test(name) ? at === 0 : at > 0 && STORES.test(name);
    return { mode: isSource ? 'read' : mode, table: null, key };
  });
  if (data.length === 0 && !/^(?:EVAL|FCALL)/.test(name)) return { effect: 'none' };
  // A script can write keys that it does not declare.
  const writes = data.length === 0 ? mode !== 'read' : data.some(isWriteAccess);
  return {
    effect: writes ? 'write' : 'read',
    data,
    intake: TAKES_WORK.test(name) ? { step: 'request', source: name } : null,
  };
}

/** Whether an error asks the client to send the call again, in another form or to another node. */
export function isRedirection({ protocol, response }: Call): boolean {
  return protocol === 'redis' && ['NOSCRIPT', 'MOVED', 'ASK'].includes(response?.code ?? '');
}
