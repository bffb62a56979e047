import { RedisStore } from '../../../src/redis/store.ts';
import { bytes } from './redis-pubsub.ts';

export const INLINE_RECORDING = 'redis-7.0.15-inline';

/** The reply to TIME: seconds and microseconds. */
export const TIME_PATTERNS = [/^\d+$/, /^\d{1,6}$/];

export const INLINE_COMMANDS = [
  'SET wire a NX PX 100000',
  'SET wire b NX',
  'SET wire b XX GET',
  'GET wire',
  'PTTL wire',
  'SET wire c PX 0',
  'SET wire c PX -5',
  'SET wire c NX XX',
  'INCR wire',
  'DEL wire wire',
  'RPUSH wire a b',
  'GET wire',
  'INCR wire',
  'SET wire x GET',
  'LPOP wire',
  'LRANGE wire 0 -1',
  'LLEN wire',
  'ZADD wire 1 a',
  'ZSCORE wire a',
  'LPOP wire',
  'EXISTS wire',
  'LPOP wire',
  'ZADD wire 1.5 a 1 b',
  'ZRANGE wire 0 -1 WITHSCORES',
  'ZINCRBY wire inf a',
  'LLEN wire',
  'ZSCORE wire c',
  'ZADD wire x a',
  'ZREM wire a b',
  'EXISTS wire',
  'LRANGE wire 0 9',
  'PING',
  'PING hi',
  'EXISTS wire',
  'PTTL wire',
  'GET',
  'PEXPIRE wire x',
  'NOSUCH a b',
  'SET n 9007199254740992',
  'INCR n',
  'GETEX n PX 9223372036854775807',
  'FLUSHALL',
  'GET n',
  'ZADD z -0 a',
  'ZINCRBY z -0 a',
  'ZINCRBY z -0 b',
  'ZADD z GT CH 5 a',
  'FLUSHALL x',
  'constructor',
  '__proto__ a',
  'toString',
  'PING a b',
  'TIME x',
  'UNLINK z',
  'FLUSHALL async',
];

/** Returns the raw bytes of the simulated server's replies to the inline commands. */
export function getSimulatedBytes(): string {
  const store = new RedisStore();
  return INLINE_COMMANDS.map((line) => bytes(store.execute(line.split(' '), 1_000_000))).join('');
}
